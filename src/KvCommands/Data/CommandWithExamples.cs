namespace KvCommands.Data;

/// <summary>A command for which <see cref="DataHelp"/> shows examples.</summary>
internal sealed class CommandWithExamples(string name, string description, params string[] examples)
    : Command(name, description)
{
    /// <summary>Command lines without the program's name.</summary>
    public IReadOnlyList<string> Examples { get; } = examples;

    /// <summary>The lines that explain them; null if they are the usual ones.</summary>
    public string? ExitCodes { get; init; }
}
