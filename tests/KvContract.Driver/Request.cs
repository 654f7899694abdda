namespace KvContract.Driver;

/// <summary>A line of the input, or one of its operations. Each op has only some of the fields.</summary>
internal sealed record Request(
    long Id, string Op, string Client, string[] Urls, int TimeoutMs, int AttemptTimeoutMs, int WatchIdleTimeoutMs,
    string Key, string Prefix, string Value, long By, string? IfVersion, bool? IfExists, Request[] Operations,
    bool Wait, int TtlMs, int? RenewIntervalMs, int? SafetyMarginMs, string? Signal, bool AutoBatch,
    bool? FollowNewRing = null)
{
    public KvCondition? Condition => this switch
    {
        { IfVersion: { } version } => KvCondition.Version(KvVersion.Parse(version)),
        { IfExists: { } exists } => exists ? KvCondition.Present : KvCondition.Absent,
        _ => null,
    };

    public KvClientOptions ToClientOptions()
    {
        var options = new KvClientOptions();
        Configure(options);
        return options;
    }

    public void Configure(KvClientOptions options)
    {
        options.WithNodes(Urls);
        options.AutoBatch = AutoBatch;
        options.Timeout = TimeSpan.FromMilliseconds(TimeoutMs);
        options.AttemptTimeout = TimeSpan.FromMilliseconds(AttemptTimeoutMs);
        options.WatchIdleTimeout = TimeSpan.FromMilliseconds(WatchIdleTimeoutMs);
        options.FollowNewRing = FollowNewRing ?? options.FollowNewRing;
    }

    public KvLeaseOptions ToLeaseOptions() => new()
    {
        Duration = TimeSpan.FromMilliseconds(TtlMs),
        RenewInterval = RenewIntervalMs is { } interval ? TimeSpan.FromMilliseconds(interval) : null,
        SafetyMargin = SafetyMarginMs is { } margin ? TimeSpan.FromMilliseconds(margin) : null,
    };

    public KvOperation ToOperation() => Op switch
    {
        "get" => KvOperation.Get(Key),
        "put" => KvOperation.Put(Key, Value, condition: Condition),
        "delete" => KvOperation.Delete(Key, Condition),
        "add" => KvOperation.Increment(Key, By),
        _ => throw new NotSupportedException($"'{Op}' is not an operation of a batch or a transaction."),
    };
}
