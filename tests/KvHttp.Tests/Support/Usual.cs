namespace KvHttp.Tests.Support;

/// <summary>What a test's listener has unless the test says otherwise.</summary>
internal static class Usual
{
    public static BatchSettings Batch { get; } = new()
    {
        MaxOperations = 256,
        MaxBodySize = 4 << 20,
        MaxResultSize = 4 << 20,
        MaxOpen = 32,
        FixedConcurrency = null,
    };

    public static HttpSettings Settings { get; } = new()
    {
        Host = "localhost",
        Port = 0,
        MaxValueSize = 1 << 20,
        Batch = Batch,
        MaxTimeout = TimeSpan.FromSeconds(30),
        DefaultTimeout = TimeSpan.FromSeconds(2),
        MaxInFlight = 8192,
        MaxInFlightPerPeer = 2048,
        MaxBytesPerPeer = 256 << 20,
        OverloadWait = TimeSpan.FromMilliseconds(500),
        MaxInFlightPerClient = null,
        RetryAfter = TimeSpan.FromSeconds(1),
        RangePageTimeout = TimeSpan.FromSeconds(5),
        RangeIdleTimeout = TimeSpan.FromSeconds(60),
        RangeChunkSize = 256 << 10,
        MaxScans = 16,
        MaxListingLimit = 1000,
        ListingPageSize = 1 << 20,
        ReportTimeout = Eventually.Soon,
        MaxConnections = 8192,
        SpareConnections = 64,
        MaxRequestLineSize = 8192,
        MaxHeadersSize = 32768,
        HeadersTimeout = TimeSpan.FromSeconds(30),
        KeepAliveTimeout = TimeSpan.FromSeconds(130),
        IdleStopTimeout = TimeSpan.FromMilliseconds(500),
        MinDataRate = 240,
        MinDataRateGrace = TimeSpan.FromSeconds(5),
        SlowTransfer = TimeSpan.FromSeconds(3),
        DiscardRate = 32 << 20,
        MaxWatches = 1024,
        DefaultWatchWait = TimeSpan.FromSeconds(30),
        MaxWatchWait = TimeSpan.FromMinutes(5),
        WatchTimeout = TimeSpan.FromSeconds(5),
        WatchHeartbeat = TimeSpan.FromSeconds(5),
        AllowedOrigins = [],
        CheckOriginEverywhere = false,
        AuditedWrites = [],
        AuditedReads = [],
        ServerTiming = false,
        SlowRequest = TimeSpan.FromMilliseconds(250),
    };

    public static LiveRing Ring { get; } = RingOf(nodes: 3);

    /// <summary>A healthy ring in which every node has every key.</summary>
    public static LiveRing RingOf(int nodes) => new()
    {
        Nodes = () => nodes,
        Copies = () => nodes,
        Identity = () => 0,
        UsesTransactions = () => true,
        Outage = () => null,
        IsWithdrawn = () => false,
        Hardware = () => Hardware.Unknown,
        QuorumWait = (_, _, _) => TimeSpan.Zero,
    };
}
