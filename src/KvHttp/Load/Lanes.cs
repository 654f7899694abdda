namespace KvHttp.Load;

/// <summary>
/// The fixed ceilings of <see cref="Admission"/>, and its queues for memory. A request that needs several lanes enters
/// them in the order below, and then one of the <see cref="FairWindows"/>. It waits for memory only while it has no
/// permit that others wait for, so requests never wait for each other in a circle.
/// </summary>
internal sealed class Lanes(HttpSettings settings)
{
    /// <summary>The permits of a scan that may return a full page. The smallest scan takes one.</summary>
    public const int FullScan = 8;

    /// <summary>A watch's connection is never idle, so watches alone could lock all other clients out.</summary>
    public Lane Watches { get; } = new(
        settings.MaxConnections / 2,
        $"the node has reached its limit of {settings.MaxConnections / 2} open watches, half of its connection limit")
    {
        HasQueue = false,
    };

    public Lane Bodies { get; } = OnlyMemory();

    /// <summary>Requests for a key whose value has turned out to be large.</summary>
    public Lane StoredValues { get; } = OnlyMemory();

    /// <summary>
    /// The same for the operations of batches, so that single requests do not queue behind hundreds of them. Only these
    /// wait while they hold a permit (of <see cref="Batches"/>), and no longer than their batch may start operations.
    /// </summary>
    public Lane BatchValues { get; } = OnlyMemory();

    public Lane WokenPolls { get; } = OnlyMemory();

    public Lane Listings { get; } = new(
        (long)FullScan * settings.MaxScans, "listings arrive faster than the node can read them (kv.range.max-open)");

    /// <summary>A range holds its permits only while it reads a chunk, not while its client receives it.</summary>
    public Lane Ranges { get; } = new(
        (long)FullScan * settings.MaxScans, "ranges arrive faster than the node can read them (kv.range.max-open)");

    /// <summary>One permit for each operation that a batch runs at once.</summary>
    public Lane Batches { get; } = new(
        (long)settings.Batch.MaxOpen * settings.Batch.Concurrency,
        "batches arrive faster than the node can run them (kv.batch.max-open)");

    /// <summary>
    /// Apart from transactions and from each other, so that no crowd keeps a higher rank from renewing its view. All
    /// these requests take turns on one hidden key, so more permits would only lengthen that shared queue.
    /// </summary>
    public IReadOnlyDictionary<ViewRank, Lane> Views { get; } = Enum.GetValues<ViewRank>().ToDictionary(
        rank => rank, _ => new Lane(2, "requests for views arrive faster than the node can serve them"));

    private static Lane OnlyMemory() => new(0, MemoryLease.Refusal);
}
