using KvHistory;
using KvMessages.Replica;
using KvSimulation.Clients;
using KvSimulation.Plans;
using KvSimulation.Transactions;

namespace KvSimulation.Running;

/// <summary>
/// A request must succeed if its node and a majority are healthy, its deadline fits the hardware, and no other write of
/// its key is under way. A 412 or a 409 is a success. A waiter for a held lease is no such write, so a node without a
/// copy, which cannot have a stale one, must refuse it without a ballot.
/// </summary>
internal sealed class RequestProgress(Cluster cluster, RunOptions options)
{
    private readonly Contention _contention = new(options.Latencies);
    private readonly bool _isForgetful = DrawnLimits.AreForgetful(options);
    private readonly List<Due> _due = [];
    private readonly Dictionary<Version, (string Key, SimulatedNode? Node, long At)> _ballots = [];
    private readonly List<string> _objections = [];

    public LevelRecord Level { get; } = new(cluster, RingLevel.Conditions);

    public TransactionProgress Transactions { get; } = new(cluster, options);

    /// <summary>The running process sends this to another node.</summary>
    public void Sent(object message)
    {
        if (message is PrepareReplica prepare && SimulatedProcess.Running is { } sender)
            _ballots.TryAdd(prepare.Ballot, (prepare.Target.ToString(), sender.Node, sender.World.Ticks));
    }

    /// <summary>The operation has just ended.</summary>
    public void Observe(PlannedOperation planned, Operation operation, Answer answer)
    {
        if (operation is { NeedsBallot: true, IsAcknowledged: true })
            Level.NoteUse(operation.End);
        _contention.Add(operation, planned.Timeout);
        Transactions.Observe(operation, planned.Timeout);
        if (MayBeForgotten(operation, planned.Timeout))
            return;
        var start = new TimeSpan(operation.Start);
        // Settling an intent takes the transaction's other keys.
        var faulty = cluster.Health.FaultySince(start, TransactionKeys.Contains(operation.Key) ? null : operation.Key);
        var rounds = operation.NeedsBallot ? Latencies.BallotRounds : Latencies.PlainRounds;
        var deadline = options.Latencies.Deadline(rounds, faulty.Count > 0)
            + (TransactionKeys.Contains(operation.Key) ? options.IntentDelay : TimeSpan.Zero);
        if (planned.Timeout >= deadline && planned.Patience > planned.Timeout && HasQuorum(operation, faulty)
            && planned.Window is not { MayRunOut: true } && !answer.WasMisdated
            && !(answer.HasExpiredEarly && cluster.Health.HasWrongClocks)
            && (!operation.NeedsBallot || Level.Since + options.Latencies.Round < start))
            _due.Add(new Due(operation, faulty, answer.Reason, IsBatched: planned.Batch is not null));
    }

    /// <summary>The range has just ended.</summary>
    public void Observe(PlannedRange range, Machine machine, TimeSpan start, RangeOutcome outcome, ClientReply? refusal)
    {
        var faulty = cluster.Health.FaultySince(start);
        if (!cluster.Health.ServesAllKeys(machine.Number, faulty))
            return;
        Count(range.IsCluster ? "listing" : "local range", faulty);
        if (outcome == RangeOutcome.Broken)
            Object($"{range} through n{machine.Number} from {start.TotalMilliseconds:F3} ms on: {refusal}", faulty);
    }

    /// <summary>Call it once, when all operations have ended: only then is it known which were contended.</summary>
    public IReadOnlyList<string> Judge()
    {
        foreach (var (operation, faulty, reason, isBatched) in _due.Where(due => !HasRival(due.Operation)))
        {
            Count(KindOf(operation), faulty);
            if (isBatched)
                cluster.Reached.Add(faulty.Count > 0 ? "progress: batched beside a fault" : "progress: batched");
            if (!operation.IsDecided)
                Object($"{operation}: {reason}", faulty);
        }

        foreach (var due in _due.Where(due => IsAmongWaitersOnly(due.Operation)))
            JudgeWaiter(due.Operation);
        return [.. _objections, .. Transactions.Judge()];
    }

    /// <summary>
    /// A plain write from a clock that is behind is restamped only if replicas remember that they never showed it.
    /// Otherwise it ends at once, with an unknown outcome.
    /// </summary>
    private bool MayBeForgotten(Operation operation, TimeSpan timeout) => _isForgetful
        && operation is { IsWrite: true, NeedsBallot: false, Outcome: Outcome.Unknown }
        && operation.End - operation.Start < timeout.Ticks;

    /// <summary>A transaction is no excuse for a read, not even one whose coordinator has died.</summary>
    private bool HasRival(Operation operation) =>
        _contention.Affects(operation) || (operation.IsWrite && Transactions.Affects(operation));

    private bool IsAmongWaitersOnly(Operation operation) =>
        !TransactionKeys.Contains(operation.Key) && _contention.IsAmongWaitersOnly(operation);

    private void JudgeWaiter(Operation waiter)
    {
        if (cluster.ReplicasOf(waiter.Key, options.Copies).Contains(waiter.Node))
            return;
        cluster.Reached.Add("progress: waiter on a node without a copy");
        if (_ballots.Values.Any(ballot => ballot.At > waiter.Start && ballot.At < waiter.End
            && ballot.Key == waiter.Key && ballot.Node == cluster.Machines[waiter.Node].Hardware))
            _objections.Add($"a waiter has started a ballot against the holder: {waiter}");
    }

    private bool HasQuorum(Operation operation, IReadOnlyList<int> faulty) => !faulty.Contains(operation.Node)
        && ((operation.Ack < options.Copies && cluster.Health.AreOneZone(faulty)) || HasOwners(operation, faulty));

    private bool HasOwners(Operation operation, IReadOnlyList<int> faulty) => 2 * faulty.Count < options.Nodes
        && cluster.ReplicasOf(operation.Key, options.Copies).Except(faulty).Count() is var healthy
        && healthy >= operation.Ack && 2 * healthy > options.Copies;

    private string KindOf(Operation operation) => operation switch
    {
        { Kind: OperationKind.Get } when Transactions.Affects(operation) => "read beside a transaction",
        { Kind: OperationKind.Get } => "read",
        { Kind: OperationKind.Add } => "increment",
        { Condition: null } => "write",
        { Condition.NeedsValue: true } when _contention.HasWaiters(operation) => "renewal among waiters",
        _ => "condition",
    };

    private void Count(string kind, IReadOnlyList<int> faulty)
    {
        cluster.Reached.Add($"progress: {kind}");
        cluster.Reached.Add($"progress: {kind} without a zone", cluster.Health.AreOneZone(faulty) ? 1 : 0);
        cluster.Reached.Add("progress: request beside a fault", faulty.Count > 0 ? 1 : 0);
        cluster.Reached.Add("progress: request on slow hardware", options.Latencies.IsSlow ? 1 : 0);
        cluster.Reached.Add("progress: request on more nodes than copies", options.Nodes > options.Copies ? 1 : 0);
    }

    private void Object(string request, IReadOnlyList<int> faulty) =>
        _objections.Add($"no progress (faulty nodes: [{string.Join(", ", faulty)}]): {request}");

    private sealed record Due(Operation Operation, IReadOnlyList<int> Faulty, string? Reason, bool IsBatched);
}
