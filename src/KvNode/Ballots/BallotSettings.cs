namespace KvNode.Ballots;

/// <summary>The keys of <c>kv.conditions</c>, which hocon/reference.conf explains.</summary>
internal sealed record BallotSettings
{
    public required TimeSpan CloseAfter { get; init; }

    public required TimeSpan Patience { get; init; }

    public required TimeSpan MaxPause { get; init; }

    public static BallotSettings Default { get; } = Read(SettingsReader.Defaults);

    public static BallotSettings Read(SettingsReader reader) => new()
    {
        CloseAfter = reader.Duration("kv.conditions.close-after", TimeSpan.FromMilliseconds(10)),
        Patience = reader.Duration("kv.conditions.patience", TimeSpan.FromMilliseconds(1)),
        MaxPause = reader.Duration("kv.conditions.max-pause", TimeSpan.FromMilliseconds(1)),
    };
}
