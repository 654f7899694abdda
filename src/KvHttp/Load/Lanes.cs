namespace KvHttp.Load;

/// <summary>
/// All limits of <see cref="Admission"/>. A request that needs several lanes enters them in the order below, and waits
/// for memory only while it has no permit that others wait for. So requests never wait for each other in a circle.
/// </summary>
internal sealed class Lanes(HttpSettings settings, JournalBacklog journal)
{
    public const string Overloaded = "the node is overloaded and cannot answer more requests in time";

    /// <summary>The permits of a scan that may return a full page. The smallest scan takes one.</summary>
    public const int FullScan = 8;

    /// <summary>The permits of the largest transaction: the ballots for writing all its keys.</summary>
    public const int FullTransaction = 2 * TransactionRequest.MaxOperations + 2;

    /// <summary>Keeps a journal busy; more would only use up its deadline at the replicas.</summary>
    private const long UnansweredBytes = 32 << 20;

    /// <summary>A watch's connection is never idle, so watches alone could lock all other clients out.</summary>
    public Lane Watches { get; } = WithoutQueue(
        settings.MaxConnections / 2,
        $"the node has reached its limit of {settings.MaxConnections / 2} open watches, half of its connection limit");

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
    /// They wait for their rivals, which is no sign of load, so they stay out of <see cref="Writes"/>. Each arrival
    /// sets the limit, never below the first.
    /// </summary>
    public Lane Transactions { get; } = new(FullTransaction, "transactions arrive faster than the node can run them");

    /// <summary>The same for those behind several writers of one key, so that they hold up no others.</summary>
    public Lane Crowds { get; } = new(
        FullTransaction, "transactions for busy keys arrive faster than the node can run them");

    /// <summary>
    /// Apart from transactions and from each other, so that no crowd keeps a higher rank from renewing its view. All
    /// these requests take turns on one hidden key, so more permits would only lengthen that shared queue.
    /// </summary>
    public IReadOnlyDictionary<ViewRank, Lane> Views { get; } = Enum.GetValues<ViewRank>().ToDictionary(
        rank => rank, _ => new Lane(2, "requests for views arrive faster than the node can serve them"));

    /// <summary>One permit for each byte of a large value, until its write is answered.</summary>
    public Lane LargeWrites { get; } = new(
        Math.Max(UnansweredBytes, 8L * settings.MaxValueSize), "values arrive faster than the journals can write them")
    {
        IsPaused = () => journal.IsFull,
    };

    public Lane Reads { get; } = WithoutQueue(settings.MaxInFlight, Overloaded);

    public Lane Writes { get; } = WithoutQueue(settings.MaxInFlight, Overloaded);

    /// <summary>Conditional writes and increments behind another of their key: slow, but not from load.</summary>
    public Lane HotKeys { get; } = WithoutQueue(settings.MaxInFlight / 2, Overloaded);

    private static Lane OnlyMemory() => new(0, MemoryLease.Refusal);

    private static Lane WithoutQueue(int limit, string whyFull) => new(limit, whyFull) { HasQueue = false };
}
