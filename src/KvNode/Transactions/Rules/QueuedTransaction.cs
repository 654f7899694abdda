using KvNode.Requests;

namespace KvNode.Transactions.Rules;

/// <summary>
/// One client's transaction, from its arrival to its answer. It belongs either to the <see cref="GroupQueue"/> or to
/// one <see cref="Group"/>, and only its present owner uses it.
/// </summary>
/// <param name="arrival">By the host's clock.</param>
/// <param name="answer">Is called once.</param>
internal sealed class QueuedTransaction(
    TransactionRequest request, NodeLimits limits, TimeSpan arrival, Action<ClientReply> answer)
{
    private int _retries;

    public TransactionRequest Request => request;

    public IReadOnlyList<TransactionOperation> Operations => request.Operations;

    public bool Writes { get; } = request.Writes;

    public TimeSpan Arrival => arrival;

    public TimeSpan Until => arrival + request.Timeout;

    /// <summary>
    /// When it stops waiting for a group. It waits for its first one for only half of its timeout. In a backlog, every
    /// transaction would otherwise get its turn with too little time left.
    /// </summary>
    public TimeSpan QueuesUntil => Age is null ? arrival + (request.Timeout / 2) : Until;

    /// <summary>Its place in the order of arrival, which it keeps when it returns to the queue.</summary>
    public long Number { get; set; }

    /// <summary>Drawn by its first group, and kept, so that it wins against its rivals in the end.</summary>
    public Version? Age { get; set; }

    /// <summary>Takes it to another node, with the time that it has left; null = it stays on this one.</summary>
    public Action<TimeSpan>? Forward { get; init; }

    public bool IsAnswered { get; private set; }

    public Grouping Grouping { get; set; } =
        Group.IsLarge(request, limits.GroupBytes) || request.Timeout < 4 * Group.MaxDelay
            ? Grouping.Alone
            : Grouping.Ordinary;

    /// <summary>Its conditions have held in a group in which it could not write.</summary>
    public bool WasSealedOut { get; set; }

    /// <summary>Whether a group that it leads counts among those that run at once.</summary>
    public bool IsOrdinaryWriter => Writes && Grouping == Grouping.Ordinary;

    /// <summary>The key whose verification has failed last, or that is known to be busy; null = none.</summary>
    public Key? Pivot { get; set; }

    /// <summary>It also writes intents on the keys that it only reads, or busy transactions would starve it.</summary>
    public bool LocksReads { get; private set; }

    /// <summary>The words about its earlier attempts that go into a failure's message.</summary>
    public string History { get; private set; } = "";

    public void Answer(ClientReply reply)
    {
        IsAnswered = true;
        answer(reply);
    }

    /// <summary>The answer at <see cref="QueuesUntil"/>.</summary>
    public void AnswerQueuedTooLong(Quorum quorum)
    {
        var waited = Age is null
            ? $"{Deadline.Explain(request.Timeout / 2)}, half of the timeout"
            : Deadline.Explain(request.Timeout) + History;
        var reason = $"{waited}: queued behind other transactions of its keys";
        Answer(new NotEnoughReplicas(quorum.Ack, 0, quorum.From, OutcomeUnknown: false, reason));
    }

    /// <summary>Prepares the next attempt after a conflict.</summary>
    /// <param name="changed">The keys that have failed their verification; none if it has lost in another way.</param>
    /// <param name="mayLock">Whether the ring allows intents.</param>
    public void StartOver(IReadOnlyList<TransactionKey> changed, bool mayLock)
    {
        // If only one key is busy, the pivot is enough, and costs no ballot.
        LocksReads = mayLock && (_retries > 0 || changed.Count != 1);
        Pivot = changed.Count > 0 ? changed[^1].Key : Pivot;
        History = $", in attempt {++_retries + 1} after " + (changed.Any(key => key.HasExceededGrace)
            ? "reads that took over half of kv.tombstones.gc-grace (raise it)"
            : "conflicts with other requests");
    }
}
