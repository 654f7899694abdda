using KvNode.Settings;

namespace KvNode.Ballots;

/// <summary>The keys of <c>kv.conditions</c>, which hocon/reference.conf explains.</summary>
internal sealed record BallotSettings
{
    public TimeSpan CloseAfter { get; init; } = TimeSpan.FromMilliseconds(250);

    public TimeSpan Patience { get; init; } = TimeSpan.FromMilliseconds(50);

    public TimeSpan MaxPause { get; init; } = TimeSpan.FromMilliseconds(32);

    public static BallotSettings Read(SettingsReader reader) => new()
    {
        CloseAfter = reader.Duration("kv.conditions.close-after", TimeSpan.FromMilliseconds(10)),
        Patience = reader.Duration("kv.conditions.patience", TimeSpan.FromMilliseconds(1)),
        MaxPause = reader.Duration("kv.conditions.max-pause", TimeSpan.FromMilliseconds(1)),
    };
}
