namespace KvNode.Settings;

/// <summary>
/// The capacities and thresholds that no operator would change, and that have no key. A simulation shrinks them, so
/// that a few small values take the paths of many large ones. No guarantee may depend on their size.
/// </summary>
internal sealed record NodeLimits
{
    public const int DefaultShownVersions = 256;
    public const int DefaultResolvedIntents = 32;
    public const int DefaultChangeScan = 4096;

    public static NodeLimits Default { get; } = new();

    /// <inheritdoc cref="MemoryBudget.SmallValue"/>
    public int SmallValue { get; init; } = MemoryBudget.SmallValue;

    /// <summary>
    /// The size in bytes from which a value is left out of a group commit that overwrites it. Smaller values cost less
    /// to journal than to search for.
    /// </summary>
    public int SearchedValue { get; init; } = 32 << 10;

    /// <summary>
    /// The shown versions that a partition remembers. Sized for the writes that may still be in flight, since only they
    /// ask. Forgetting a version only makes the answers more conservative.
    /// </summary>
    public int ShownVersions { get; init; } = DefaultShownVersions;

    /// <summary>The keys whose last ballot a partition remembers. Sized like <see cref="ShownVersions"/>.</summary>
    public int PromisedBallots { get; init; } = 128;

    /// <summary>The lookups that may wait for the disk at the same time. Each has a thread.</summary>
    public int RowFinders { get; init; } = 32;

    /// <summary>A forward that is overtaken by this many of its origin may be taken for a copy.</summary>
    public int ArrivalWindow { get; init; } = 1024;

    /// <summary>
    /// The bytes of keys and new values in a group of transactions. The keys of a single transaction may total more, so
    /// a group's commit fits wherever a transaction's does, whatever the limit of values is.
    /// </summary>
    public int GroupBytes { get; init; } = 64 * 1024;

    /// <summary>
    /// The steps of a procedure that share a coordinator. That keeps a few bytes for each ended step, so a long
    /// procedure takes a new one.
    /// </summary>
    public int BatchSteps { get; init; } = 1024;

    /// <summary>The hidden rows, such as images, that a sweep reads at a time.</summary>
    public int SweepPage { get; init; } = 256;

    /// <summary>The keys that are remembered as pivots. Forgetting one costs a transaction an attempt.</summary>
    public int BusyKeys { get; init; } = 1024;

    /// <summary>The entries in a page of the watches' scan for expired values.</summary>
    public int ExpiryPage { get; init; } = 256;

    /// <summary>The entries that this scan reads twice a second, so that a mass expiry does not occupy it.</summary>
    public int ExpiryStep { get; init; } = 8192;

    /// <summary>The bytes of a repair's page of digests, so that it fits the smallest frame of remoting.</summary>
    public int StampPage { get; init; } = 48 * 1024;

    /// <summary>
    /// The keys of provisional writes that are remembered. With more, all entries are scanned instead, which takes no
    /// longer than those writes did.
    /// </summary>
    public int ProvisionalKeys { get; init; } = 16 * 1024;

    /// <summary>The provisional writes that are restamped at once.</summary>
    public int RestampPage { get; init; } = 256;

    /// <summary>About the most digests that a node reads for one request. It answers no other meanwhile.</summary>
    public int NarrowingPage { get; init; } = 32_768;

    /// <summary>The fewest keys that a round of a range covers, however small its limit: many may be deleted.</summary>
    public int RangePage { get; init; } = 256;

    /// <summary>The most keys with an intent that a range reads at once, which bounds the values it holds.</summary>
    public int ResolvedIntents { get; init; } = DefaultResolvedIntents;

    /// <summary>The changes that one poll examines. It bounds the time for which a poll holds up the journal.</summary>
    public int ChangeScan { get; init; } = DefaultChangeScan;

    /// <summary>
    /// The changes in a page. The polling node hands it to all its watches in one turn, in which none hears a reply.
    /// </summary>
    public int ChangePage { get; init; } = 2048;

    /// <summary>
    /// The bytes of such a page. A poll takes as long as a write, so a page must hold more keys than writers have under
    /// way.
    /// </summary>
    public int ChangePageBytes { get; init; } = 128 * 1024;

    /// <summary>The entries that a watch's listing asks of the fullest node, while it finds many keys.</summary>
    public int BackfillPage { get; init; } = 256;

    /// <summary>How often a follower's stream opens a view, and so how far apart a backup's points are.</summary>
    public TimeSpan CutInterval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The reads of watches that share a coordinator, as in a client's batch. A coordinator uses one core, and its
    /// reads wait for each other's start.
    /// </summary>
    public int WatchReads { get; init; } = 100;

    /// <summary>A page of hints ends after this many skipped ones, so that no read takes long.</summary>
    public int SkippedHints { get; init; } = 4096;

    /// <summary>The keys of a hint log whose newest version is remembered. This many take about 4 MB.</summary>
    public int HintedKeys { get; init; } = 128 * 1024;
}
