namespace KvSimulation.Overload;

/// <summary>A ring's hardware, and the flood that it gets. The same plan is the same run.</summary>
internal sealed record OverloadPlan(ulong Seed)
{
    public const int Copies = 3;

    /// <summary>How long after a stall the ring must work as before.</summary>
    public static readonly TimeSpan Recovery = TimeSpan.FromSeconds(3);

    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(2);

    /// <summary>What a disk needs to look a key up, in the runs with a flood of reads.</summary>
    public static readonly TimeSpan Lookup = TimeSpan.FromMilliseconds(20);

    public int Nodes { get; init; } = 3;

    public double BytesPerSecond { get; init; } = 2e6;

    /// <summary>What a disk needs for an entry, besides the time for its bytes.</summary>
    public TimeSpan PerEntry { get; init; } = TimeSpan.FromMilliseconds(0.5);

    public TimeSpan Sync { get; init; }

    public TimeSpan RoundTrip { get; init; }

    /// <summary>The node whose disk has half the throughput, and slow syncs; null = none.</summary>
    public int? SlowNode { get; init; }

    public FloodKind Kind { get; init; }

    public int ValueSize { get; init; } = 100_000;

    /// <summary>The operations in each of the flood's requests: one, unless those are batches.</summary>
    public int Operations { get; init; } = 1;

    /// <summary>False = the flood uses only the first node.</summary>
    public bool UsesAllNodes { get; init; } = true;

    /// <summary>The rate of new requests, as a multiple of the ring's capacity. Retries come on top.</summary>
    public double Factor { get; init; } = 10;

    public int Tries { get; init; } = 1;

    /// <summary>For how long no disk commits; zero = there is no stall.</summary>
    public TimeSpan Stall { get; init; }

    /// <summary>Keys of the nodes' configuration, as <c>key=value</c>.</summary>
    public IReadOnlyList<string> Set { get; init; } = [];

    public bool HasStall => Stall > TimeSpan.Zero;

    /// <summary>With their default of 10 s, transactions would wait out most of so short a flood.</summary>
    public TimeSpan Timeout => Kind == FloodKind.Transactions ? (2 * DefaultTimeout) + (20 * Trip) : DefaultTimeout;

    /// <summary>About how many callers keep the disks busy with a queue of a quarter of a second.</summary>
    public int Callers
    {
        get
        {
            if (Kind == FloodKind.Reads)
                return (int)(FloodKeys.ReadPartitions * (0.25 + RoundTrip.TotalSeconds) / Lookup.TotalSeconds);
            var (values, entries, trips) = Kind switch
            {
                FloodKind.Transactions => (4, 8, 6),
                FloodKind.Conditional => (1, 2, 2),
                _ => (1, 1, ValueSize > MemoryBudget.SmallValue ? 2 : 1),
            };
            var seconds = (values * ValueSize / BytesPerSecond) + (entries * PerEntry.TotalSeconds);
            var disks = Kind == FloodKind.FewKeys ? Copies : Nodes;
            return (int)Math.Ceiling(disks * (0.25 + (trips * Trip.TotalSeconds)) / (Copies * seconds));
        }
    }

    private TimeSpan Trip => RoundTrip + Sync;

    public override string ToString() =>
        $"{Nodes} nodes{(SlowNode is { } slow ? $" (n{slow} slow)" : "")}, {BytesPerSecond / 1e6} MB/s, "
        + $"sync {Sync.TotalMilliseconds} ms, round trip {RoundTrip.TotalMilliseconds} ms; "
        + $"{Kind} of {(Operations > 1 ? $"{Operations} x " : "")}{ValueSize} B "
        + $"through {(UsesAllNodes ? "all" : "n0")}, load {Factor}, tries {Tries}, stall {Stall.TotalSeconds} s";
}

internal enum FloodKind
{
    Plain,
    Conditional,

    /// <summary>Each puts two keys.</summary>
    Transactions,

    /// <summary>Batches of plain puts.</summary>
    Batches,

    /// <summary>Reads of absent keys, each of which needs a lookup on slow disks.</summary>
    Reads,

    /// <summary>Plain puts of a few keys that have the same replicas, in a larger ring.</summary>
    FewKeys,
}
