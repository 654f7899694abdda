namespace KvNode.Hosting;

/// <summary>The section <c>kv.memory</c>, and the limits that follow from it. Sizes are in bytes.</summary>
/// <param name="InFlight">The budget for clients' requests. Peers' requests have another one of this size.</param>
internal sealed record MemorySettings(long InFlight, TimeSpan SlowTransfer, long DiscardRate)
{
    private const string InFlightKey = "kv.memory.in-flight";
    private const long MinInFlight = 16 << 20;

    /// <summary>More would only queue ordinary values until their deadlines pass.</summary>
    private const long AmpleInFlight = 512 << 20;

    /// <summary>An idle node's heap, and the native memory that exceeds the runtime's allowance for it.</summary>
    private const long Baseline = 132 << 20;

    /// <summary>A connection's objects and buffers, with a small request.</summary>
    private const int PlainConnectionSize = 32 << 10;

    /// <summary>OpenSSL adds a buffer of one record for each direction.</summary>
    private const int TlsConnectionSize = 64 << 10;

    private static readonly string[] Caches = ["memtable-size", "page-cache", "entry-cache", "version-cache"];

    public static MemorySettings Default { get; } = WithBudget(AmpleInFlight, SettingsReader.Defaults);

    /// <summary>Remoting, the journal and the state each copy a value several times on its way.</summary>
    public int MaxValueSize => (int)Math.Min(InFlight / 32, int.MaxValue);

    /// <summary>A batch's body is charged five times on three replicas, which is then the largest lease.</summary>
    public int MaxBatchSize => (int)Math.Min(InFlight / 8, int.MaxValue);

    public int MaxConnections => (int)Math.Min(InFlight / ConnectionSize, int.MaxValue);

    private int ConnectionSize { get; init; } = PlainConnectionSize;

    /// <param name="heapLimit">Three quarters of a container's limit, or else the machine's memory.</param>
    public static MemorySettings Read(SettingsReader reader, ListenerSettings http, bool isSecure, long heapLimit)
    {
        var connectionSize = isSecure ? TlsConnectionSize : PlainConnectionSize;
        var inFlight = reader.Text(InFlightKey).Equals("auto", StringComparison.OrdinalIgnoreCase)
            ? Derive(reader, http, connectionSize, heapLimit)
            : reader.LargeSize(InFlightKey, MinInFlight, 1L << 50);
        return WithBudget(inFlight, reader) with { ConnectionSize = connectionSize };
    }

    private static MemorySettings WithBudget(long inFlight, SettingsReader reader) => new(
        inFlight,
        reader.Duration("kv.memory.slow-transfer", TimeSpan.FromMilliseconds(1), TimeSpan.FromHours(1)),
        reader.LargeSize("kv.memory.discard-rate", 1, long.MaxValue));

    /// <summary>Clients' requests, peers' requests and connections get a third of the spare memory each.</summary>
    private static long Derive(SettingsReader reader, ListenerSettings http, int connectionSize, long heapLimit)
    {
        var spare = heapLimit - Baseline - Caches.Sum(key => reader.LargeSize($"kv.storage.{key}", 0, long.MaxValue));
        var wanted = Math.Max(128L * http.MaxValueSize, (long)connectionSize * http.MaxConnections);
        return Math.Clamp(spare / 3, MinInFlight, Math.Max(AmpleInFlight, wanted));
    }
}
