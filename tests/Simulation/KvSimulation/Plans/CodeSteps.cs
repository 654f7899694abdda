using KvMessages.Wire;
using KvNode.Logging;
using KvSimulation.Storage;

namespace KvSimulation.Plans;

/// <summary>
/// Names the steps of the code for which a fault or a request can wait. They are enumerated from the code, so a new
/// message, file or <see cref="RarePath"/> is a step without more ado.
/// </summary>
internal static class CodeSteps
{
    public const string Switch = nameof(RarePath.MoveSwitched);
    public const string Commit = "after saving the journal";
    public const string Flush = "after saving the state";

    /// <summary>Each type of message between nodes, just before its link carries it and just before it is read.
    /// </summary>
    public static IReadOnlyList<string> OfMessages { get; } =
        [.. MessageFormat.Types.SelectMany(type => new[] { Sent(type), Received(type) })];

    /// <summary>Each save, and each <see cref="RarePath"/>.</summary>
    public static IReadOnlyList<string> WithinNodes { get; } =
    [
        Commit,
        Flush,
        .. typeof(SimulatedRing).Assembly.GetTypes()
            .Where(type => type.BaseType?.Name == typeof(SimulatedValue<>).Name)
            .SelectMany(file => new[] { Saving(file, isDone: false), Saving(file, isDone: true) })
            .Order(StringComparer.Ordinal),
        .. Enum.GetNames<RarePath>(),
    ];

    public static string Sent(Type message) => $"{message.Name} sent";

    public static string Received(Type message) => $"{message.Name} received";

    public static bool IsReceipt(string step) => step.EndsWith(" received", StringComparison.Ordinal);

    /// <param name="file">A <see cref="SimulatedValue{T}"/>.</param>
    public static string Saving(Type file, bool isDone) =>
        $"{(isDone ? "after" : "before")} saving the {NameOf(file)}";

    private static string NameOf(Type file) =>
        file.Name.Replace("Simulated", "", StringComparison.Ordinal).ToLowerInvariant();
}
