namespace KvCommands.Locks;

/// <summary>The words for processes that outlive their command.</summary>
internal static class Survivors
{
    public const string Doubt = "The command has ended, but a daemon that it has started may not have been found.";

    private const int MostNamed = 10;

    /// <summary>As in <c>process 7</c> or <c>processes 7, 8</c>.</summary>
    public static string Name(IReadOnlyList<int> ids) => ids.Count switch
    {
        1 => $"process {ids[0]}",
        <= MostNamed => $"processes {string.Join(", ", ids)}",
        _ => $"processes {string.Join(", ", ids.Take(MostNamed))} and {ids.Count - MostNamed} more",
    };
}
