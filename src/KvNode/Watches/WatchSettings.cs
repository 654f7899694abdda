namespace KvNode.Watches;

/// <summary>The section <c>kv.watch</c>; reference.conf explains each key.</summary>
internal sealed record WatchSettings
{
    private static readonly TimeSpan AMillisecond = TimeSpan.FromMilliseconds(1);

    public required int MaxOpen { get; init; }

    public required TimeSpan DefaultWait { get => field < MaxWait ? field : MaxWait; init; }

    public required TimeSpan MaxWait { get; init; }

    public required TimeSpan Timeout { get; init; }

    public required TimeSpan Heartbeat { get; init; }

    public required TimeSpan Interval { get; init; }

    public required TimeSpan Linger { get; init; }

    public required int LogSize { get; init; }

    public required int MaxWaitingKeys { get; init; }

    public required int MaxListings { get; init; }

    public required int MaxReads { get; init; }

    public static WatchSettings Default { get; } = Read(SettingsReader.Defaults);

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
