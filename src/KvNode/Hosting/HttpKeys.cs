using System.Net;
using KvHttp.Settings;
using KvNode.Access;
using KvNode.Admin;
using KvNode.Ranges;
using KvNode.Remoting;
using KvNode.Requests;
using KvNode.Watches;

namespace KvNode.Hosting;

/// <summary>Reads the sections <c>kv.http</c>, <c>kv.batch</c> and <c>kv.audit</c>.</summary>
internal static class HttpKeys
{
    /// <summary>Room for a fully percent-encoded key (3 times 1,024 bytes) and the rest of the line.</summary>
    private const int MinRequestLineSize = 4096;

    private const string OriginsKey = "kv.http.allowed-origins";

    private static readonly TimeSpan AMillisecond = TimeSpan.FromMilliseconds(1);

    /// <summary>The other sections supply the values that the listener shares with the rest of the node.</summary>
    public static HttpSettings Read(
        SettingsReader reader, ReplicationSettings replication, RangeSettings range, WatchSettings watch,
        AdminSettings admin) =>
        new()
        {
            Host = HostOf(reader),
            Port = reader.Number("kv.http.port", 0, ushort.MaxValue),
            MaxValueSize = reader.Size("kv.http.max-value-size", 1, FrameSize.LargestContent),
            MaxTimeout = reader.Duration("kv.http.max-timeout", AMillisecond),
            MaxInFlight = reader.Number("kv.http.max-in-flight", 1, int.MaxValue),
            OverloadWait = reader.DurationOr("off", "kv.http.overload-wait", AMillisecond),
            MaxInFlightPerClient = reader.NumberOr("off", "kv.http.max-in-flight-per-client", 1, int.MaxValue),
            RetryAfter = reader.Duration("kv.http.retry-after", TimeSpan.Zero),
            MaxConnections = reader.Number("kv.http.max-connections", 1, int.MaxValue),
            MaxRequestLineSize = reader.Size("kv.http.max-request-line-size", MinRequestLineSize, 1 << 20),
            MaxHeadersSize = reader.Size("kv.http.max-headers-size", 1024, 1 << 20),
            HeadersTimeout = reader.Duration("kv.http.headers-timeout", AMillisecond),
            KeepAliveTimeout = reader.Duration("kv.http.keep-alive-timeout", AMillisecond),
            MinDataRate = reader.Number("kv.http.min-data-rate", 0, int.MaxValue),
            MinDataRateGrace = reader.Duration("kv.http.min-data-rate-grace", TimeSpan.FromMilliseconds(1001)),
            ServerTiming = reader.Switch("kv.http.server-timing"),
            SlowRequest = reader.Duration("kv.http.slow-request", TimeSpan.Zero),
            SpareConnections = reader.Number("kv.http.spare-connections", 1, int.MaxValue),
            AllowedOrigins = reader.List(OriginsKey).Select(origin => OriginOf(origin, reader)).ToArray(),
            CheckOriginEverywhere = reader.Switch("kv.http.check-origin-everywhere"),
            Batch = ReadBatch(reader),
            AuditedWrites = ReadPrefixes(reader, "kv.audit.write-prefixes"),
            AuditedReads = ReadPrefixes(reader, "kv.audit.read-prefixes"),
            IdleStopTimeout = reader.Duration("kv.shutdown.idle-timeout", TimeSpan.Zero),
            SlowTransfer = reader.Duration("kv.memory.slow-transfer", AMillisecond, TimeSpan.FromHours(1)),
            DiscardRate = reader.LargeSize("kv.memory.discard-rate", 1, long.MaxValue),
            DefaultTimeout = replication.Deadline,
            MaxInFlightPerPeer = replication.Health.MaxInFlight,
            MaxBytesPerPeer = replication.Health.MaxBytesInFlight,
            RangePageTimeout = range.PageTimeout,
            RangeIdleTimeout = range.IdleTimeout,
            RangeChunkSize = range.ChunkSize,
            MaxScans = range.MaxOpen,
            MaxListingLimit = range.Listing.MaxLimit,
            ListingPageSize = range.Listing.PageSize,
            ReportTimeout = admin.ReportTimeout,
            MaxWatches = watch.MaxOpen,
            DefaultWatchWait = watch.DefaultWait,
            MaxWatchWait = watch.MaxWait,
            WatchTimeout = watch.Timeout,
            WatchHeartbeat = watch.Heartbeat,
        };

    /// <summary>Refuses a wildcard and an empty text, since they would silently audit nothing.</summary>
    private static string[] ReadPrefixes(SettingsReader reader, string path)
    {
        if (reader.IsWord("", path))
            reader.Fault(path, $"{path}: use [\"\"] for all keys, or [] for none");
        var prefixes = reader.List(path).ToArray();
        foreach (var prefix in prefixes)
        {
            if (AccessFile.PrefixFault(prefix) is { } fault)
                reader.Fault(path, $"{path}: {fault}");
            else if (prefix.EndsWith('*'))
                reader.Fault(path, $"{path}: a prefix has no wildcard, so omit the *. For all keys, use [\"\"]");
        }

        return prefixes;
    }

    private static BatchSettings ReadBatch(SettingsReader reader) => new()
    {
        MaxOperations = reader.Number("kv.batch.max-operations", 1, 10_000),
        MaxBodySize = reader.Size("kv.batch.max-body-size", 1, 256 << 20),
        MaxResultSize = reader.Size("kv.batch.max-result-size", 1, 256 << 20),
        MaxOpen = reader.Number("kv.batch.max-open", 1, int.MaxValue),
        FixedConcurrency = reader.NumberOr("auto", "kv.batch.concurrency", 1, int.MaxValue),
    };

    /// <summary>Spells an origin as browsers do: in lower case, without a default port or a final slash.</summary>
    private static string OriginOf(string text, SettingsReader reader)
    {
        if (text.All(char.IsAscii) && Uri.TryCreate(text, UriKind.Absolute, out var url)
            && url is { Host: not "", UserInfo: "", PathAndQuery: "/", Fragment: "" })
            return url.GetLeftPart(UriPartial.Authority);
        reader.Fault(OriginsKey, $"{OriginsKey} has '{text}', which is not an origin such as \"http://kv.test:8080\"");
        return text;
    }

    private static string HostOf(SettingsReader reader)
    {
        var host = reader.Text("kv.http.host");
        if (host != "auto")
            return host;
        return IsLoopback(NodeAddress.HostIn(reader.Text(RingAddresses.KeyOfHost(reader)))) ? "localhost" : "*";
    }

    private static bool IsLoopback(string? host) =>
        host == "localhost" || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));
}
