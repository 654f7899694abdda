using KvNode.Settings;

namespace KvNode.Watches;

/// <summary>The section <c>kv.watch</c>; reference.conf explains each key.</summary>
internal sealed record WatchSettings
{
    private static readonly TimeSpan AMillisecond = TimeSpan.FromMilliseconds(1);

    public int MaxOpen { get; init; } = 1024;

    public TimeSpan DefaultWait { get; init; } = TimeSpan.FromSeconds(30);

    public TimeSpan MaxWait { get; init; } = TimeSpan.FromMinutes(5);

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    public TimeSpan Heartbeat { get; init; } = TimeSpan.FromSeconds(5);

    public TimeSpan Interval { get; init; } = TimeSpan.FromMilliseconds(50);

    public TimeSpan Linger { get; init; } = TimeSpan.FromSeconds(60);

    public int LogSize { get; init; } = 16 << 20;

    public int MaxWaitingKeys { get; init; } = 10_000;

    public int MaxListings { get; init; } = 2;

    public int MaxReads { get; init; } = 64;

    public static WatchSettings Read(SettingsReader reader) => new()
    {
        MaxOpen = reader.Number("kv.watch.max-open", 0, int.MaxValue),
        DefaultWait = reader.Duration("kv.watch.default-wait", TimeSpan.Zero),
        MaxWait = reader.Duration("kv.watch.max-wait", TimeSpan.Zero),
        Timeout = reader.Duration("kv.watch.timeout", AMillisecond),
        Heartbeat = reader.Duration("kv.watch.heartbeat", AMillisecond),
        Interval = reader.Duration("kv.watch.interval", AMillisecond, TimeSpan.FromMilliseconds(500)),
        Linger = reader.Duration("kv.watch.linger", AMillisecond),
        LogSize = reader.Size("kv.watch.log-size", 1, int.MaxValue),
        MaxWaitingKeys = reader.Number("kv.watch.max-waiting-keys", 1, int.MaxValue),
        MaxListings = reader.Number("kv.watch.max-listings", 1, int.MaxValue),
        MaxReads = reader.Number("kv.watch.max-reads", 1, int.MaxValue),
    };
}
