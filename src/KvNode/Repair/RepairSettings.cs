namespace KvNode.Repair;

/// <summary>The sections <c>kv.repair</c> and <c>kv.tombstones</c>, and the consent that a merge needs.</summary>
public sealed record RepairSettings
{
    internal const string AllowSplitKey = "kv.ring.allow-split-transactions";

    /// <summary>The time between two repairs of a partition; null = only on command and after a ring change.</summary>
    public required TimeSpan? Interval { get; init; }

    /// <summary>The pause after a repair that not all nodes took part in, unless the interval is shorter.</summary>
    public required TimeSpan RetryAfter { get; init; }

    /// <summary>Bytes a second that this node's repairs may move.</summary>
    public required long Rate { get; init; }

    /// <summary>Bytes a second that this node may fetch in a move or a refill.</summary>
    public required long MoveRate { get; init; }

    /// <summary>The share of the time in which a repair or a move has requests open; it pauses for the rest.</summary>
    /// <remarks>Unless it is set, a move or a refill takes more while clients do not feel it.</remarks>
    public double TimeShare => FixedTimeShare ?? 0.25;

    /// <summary>The most entries that are copied at once.</summary>
    /// <remarks>Unless it is set, a move or a refill takes more while clients do not feel it.</remarks>
    public int Batch => FixedBatch ?? 32;

    /// <summary>The most bytes that are copied at once; a single entry may exceed it.</summary>
    /// <remarks>Unless it is set, a move or a refill takes more while clients do not feel it.</remarks>
    public int BatchSize => FixedBatchSize ?? 512 << 10;

    /// <summary>How long a node may take to answer.</summary>
    public required TimeSpan Timeout { get; init; }

    /// <summary>How often a node polls for work in a move or a refill.</summary>
    public required TimeSpan LookInterval { get; init; }

    /// <summary>How long a tombstone stays at least; null = for ever.</summary>
    public required TimeSpan? Grace { get; init; }

    /// <summary>Null = <c>auto</c>.</summary>
    internal double? FixedTimeShare { get; init; }

    /// <summary>Null = <c>auto</c>.</summary>
    internal int? FixedBatch { get; init; }

    /// <summary>Null = <c>auto</c>.</summary>
    internal int? FixedBatchSize { get; init; }

    /// <summary>Moves and refills slow down when this node's client requests take longer.</summary>
    public required TimeSpan SlowRequest { get; init; }

    /// <summary>
    /// The entries of a partition from which its leaves are narrowed down before they are listed. At 16 to a leaf, a
    /// listing costs over twice as much as the hashes of the sixteenths. Only tests change it.
    /// </summary>
    internal int NarrowFrom { get; init; } = 4_096;

    /// <summary>Whether backups with transactions may be merged into a ring of several nodes.</summary>
    internal bool AllowsSplitTransactions { get; init; }

    internal static RepairSettings Read(SettingsReader reader)
    {
        var (min, max) = (TimeSpan.FromMilliseconds(10), TimeSpan.FromDays(3650));
        return new RepairSettings
        {
            Interval = reader.DurationOr("off", "kv.repair.interval", min, max),
            RetryAfter = reader.Duration("kv.repair.retry-after", min),
            Rate = reader.LargeSize("kv.repair.rate", 1024, long.MaxValue),
            MoveRate = reader.LargeSize("kv.repair.move-rate", 1024, long.MaxValue),
            FixedTimeShare = reader.NumberOr("auto", "kv.repair.time-share", 0.01, 1),
            FixedBatch = reader.NumberOr("auto", "kv.repair.batch", 1, 100_000),
            SlowRequest = reader.Duration("kv.repair.slow-request", TimeSpan.FromMilliseconds(1)),
            FixedBatchSize = reader.SizeOr("auto", "kv.repair.batch-size", 1, int.MaxValue),
            Timeout = reader.Duration("kv.repair.timeout", min),
            LookInterval = reader.Duration("kv.repair.look-interval", min),
            Grace = reader.DurationOr("off", "kv.tombstones.gc-grace", TimeSpan.FromSeconds(1), max),
            AllowsSplitTransactions = reader.Switch(AllowSplitKey),
        };
    }
}
