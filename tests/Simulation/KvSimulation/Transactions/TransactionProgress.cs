using KvHistory;
using KvHistory.Transactions;
using KvSimulation.Plans;

namespace KvSimulation.Transactions;

/// <summary>
/// A transaction must succeed if its node and a majority of every key are healthy, its timeout fits the hardware, and
/// no other request for its keys is under way. A 412 or a 409 is a success.
/// </summary>
internal sealed class TransactionProgress(Cluster cluster, RunOptions options)
{
    private readonly List<Visit> _visits = [];
    private readonly List<(PlannedTransaction Planned, Visit Visit, bool HasFault, string? Failure)> _due = [];
    private readonly List<string> _objections = [];

    public LevelRecord Level { get; } = new(cluster, RingLevel.Transactions);

    /// <summary>The operation has just ended.</summary>
    public void Observe(Operation operation, TimeSpan timeout)
    {
        var until = Until(operation.Start, operation.End, operation.IsDecided, timeout);
        if (TransactionKeys.Contains(operation.Key))
            _visits.Add(new Visit([operation.Key], operation.Start, operation.End, until, Call: null));
    }

    /// <summary>The transaction has just ended.</summary>
    public void Observe(PlannedTransaction planned, RecordedCall call, string? reason)
    {
        var until = Until(call.Start, call.End, call.IsDecided, planned.Timeout);
        _visits.Add(new Visit([.. call.Parts.Select(part => part.Key)], call.Start, call.End, until, call));
        Count(call);
        if (call.IsAcknowledged && call.Parts.Count(part => part.IsWrite) > 1)
            Level.NoteUse(call.End);
        var failure = call.IsDecided || IsSlowerThanGrace(call, reason) ? null : $"{call}: {reason}";
        var faulty = cluster.Health.FaultySince(new TimeSpan(call.Start));
        // For some seconds after its last rival, a transaction also depends on the node that runs it.
        var isExcused = Forwards.TargetIn(reason, cluster) is { } target && faulty.Contains(target);
        if (planned.MustSucceed && failure is not null)
            _objections.Add($"no progress after all had healed: {failure}");
        else if (!isExcused && cluster.Health.ServesAllKeys(call.Node, faulty)
            && HasNoExcuse(planned, new TimeSpan(call.Start)))
            _due.Add((planned, _visits[^1], faulty.Count > 0, failure));
    }

    /// <summary>Whether the ballots of a transaction, or those that clear its intents away, may have met it.</summary>
    public bool Affects(Operation write) => _visits.Exists(other => other.Call is { } call
        && other.Keys.Contains(write.Key) && other.Start < write.End && (other.Until > write.Start || !call.IsDecided));

    /// <summary>Call it once, when all requests have ended: only then is it known which had rivals.</summary>
    public IReadOnlyList<string> Judge()
    {
        foreach (var (planned, visit, hasFault, failure) in _due)
        {
            var earlier = _visits.FindAll(other => !ReferenceEquals(other, visit)
                && other.Start < visit.End && other.Keys.Intersect(visit.Keys).Any());
            var mayMeetIntent = earlier.Exists(other => other.Call is { IsDecided: false });
            var deadline = options.Latencies.Deadline(Latencies.TransactionRounds, hasFault)
                + (mayMeetIntent ? options.IntentDelay : TimeSpan.Zero);
            if (planned.Timeout < deadline || earlier.Exists(other => other.Until > visit.Start))
                continue;
            cluster.Reached.Add(hasFault ? "progress: transaction beside a fault" : "progress: transaction");
            if (failure is not null)
                _objections.Add($"no progress without a rival: {failure}");
        }

        return _objections;
    }

    private void Count(RecordedCall call)
    {
        cluster.Reached.Add($"{(call.Writes ? "transaction" : "read-only transaction")}: {OutcomeOf(call)}");
        foreach (var add in call.Parts.Where(part => part.Kind == OperationKind.Add))
        {
            cluster.Reached.Add("transaction's add: " + add switch
            {
                { IsNotAdded: true, Value: null } => "no number or overflow",
                { IsNotAdded: true } => "at a bound",
                { Tag: null } when call.IsAcknowledged => "applied without a tag",
                _ => OutcomeOf(call),
            });
        }
    }

    /// <summary>On slow hardware a watcher's listing may lack the time to wait for a transaction.</summary>
    private bool HasNoExcuse(PlannedTransaction planned, TimeSpan start) => planned.Patience > planned.Timeout
        && (!planned.Writes || Level.Since + options.Latencies.Round < start)
        && !(options.HasWatches && options.Latencies.IsSlow);

    /// <summary>
    /// Below level 4 a reader cannot write intents, and two slow round trips outlast half of a short grace.
    /// </summary>
    private bool IsSlowerThanGrace(RecordedCall call, string? reason) => !call.Writes && options.Latencies.IsSlow
        && reason?.Contains("gc-grace", StringComparison.Ordinal) == true
        && !(Level.Since?.Ticks < call.Start);

    private static string OutcomeOf(RecordedCall call) => call switch
    {
        { IsAcknowledged: true } => "applied",
        { IsDecided: true } => "refused",
        { Outcome: Outcome.Refused } => "not applied",
        _ => "unknown",
    };

    /// <summary>Intents are cleared away after the answer, and a request that has failed may leave promises.</summary>
    private long Until(long start, long end, bool isDecided, TimeSpan timeout) => isDecided
        ? end + options.Latencies.Transaction.Ticks
        : start + (timeout + options.Latencies.Transaction + options.Latencies.Recovery).Ticks;

    /// <param name="Until">When all its work has ended.</param>
    /// <param name="Call">Null = it is no transaction.</param>
    private sealed record Visit(IReadOnlyList<string> Keys, long Start, long End, long Until, RecordedCall? Call);
}
