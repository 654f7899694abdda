namespace KvSimulation.Commands;

/// <summary>What the command tells of a seed; plain data, so that it can come from another process.</summary>
internal sealed record SeedReport
{
    public required ulong Seed { get; init; }

    /// <summary>What the seed has drawn; empty for an overload run, whose notes say it.</summary>
    public string Drawn { get; init; } = "";

    public required IReadOnlyList<string> Objections { get; init; }

    public required int Operations { get; init; }

    /// <summary>How often each kind was injected.</summary>
    public required IReadOnlyDictionary<string, int> Faults { get; init; }

    /// <summary>How often each kind of thing has happened.</summary>
    public required IReadOnlyDictionary<string, int> Reached { get; init; }

    public required long Steps { get; init; }

    /// <summary>Digest of the history.</summary>
    public required string History { get; init; }

    /// <summary>Digest of every step of every actor.</summary>
    public required ulong Trace { get; init; }

    public required TimeSpan Virtual { get; init; }

    /// <summary>The lines of an overload run's plan and figures.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];
}
