namespace KvHistory.Linearizability;

/// <summary>
/// Looks for an order of the quorum operations of a key whose values expire, with their conditions and expiry changes.
/// As in <see cref="RegisterSearch"/>, a call takes effect as late as it can, which is also when most has lapsed. So a
/// read may not miss a value that was renewed before its expiry, however long the read has taken.
/// </summary>
/// <remarks>
/// An open write that no quorum has read may take effect more than once. That keeps the search small, and hides only
/// what the checks of versions find.
/// </remarks>
internal sealed class LapseSearch
{
    private const int Shown = 10;

    private readonly List<Operation> _calls = [];
    private readonly List<Operation> _open = [];
    private readonly Dictionary<int, Operation> _pending = [];

    /// <summary>The clocks of the operation that allows ring time the greatest lead.</summary>
    private readonly Operation? _mostAhead;
    private HashSet<Node> _nodes = [default];
    private long _stepsLeft;

    /// <param name="operations">Those of one key.</param>
    /// <param name="from">Quorums of this many replicas are judged.</param>
    public LapseSearch(IReadOnlyList<Operation> operations, int from, long maxSteps)
    {
        _stepsLeft = maxSteps;
        _mostAhead = operations.MaxBy(operation => LatestAt(operation, 0));
        var reads = operations.Where(one => one is { IsWrite: false, Value: not null } && HasReturned(one, from))
            .ToLookup(read => read.Value, read => (long?)read.End);
        foreach (var operation in operations.Where(one => one.MayApply || HasReturned(one, from)))
        {
            if (HasReturned(operation, from))
                _calls.Add(operation);
            // An open write has taken effect by the time that a quorum has read it.
            else if (reads[operation.Value].Min() is { } seen && seen >= operation.Start)
                _calls.Add(operation with { End = seen, Outcome = Outcome.Unknown });
            else
                _open.Add(operation);
        }
    }

    /// <returns>Null if there is an order.</returns>
    public KeyVerdict? Run()
    {
        var moments = _calls.Select((call, number) => new RegisterMoment(number, false, call.Start))
            .Concat(_calls.Select((call, number) => new RegisterMoment(number, true, call.End)))
            .OrderBy(moment => moment.Time).ThenBy(moment => moment.IsReturn);
        var slots = new int[_calls.Count];
        foreach (var (number, isReturn, time) in moments)
        {
            var call = _calls[number];
            if (isReturn)
                Return(slots[number], time);
            else
                _pending.Add(slots[number] = Enumerable.Range(0, int.MaxValue).First(IsFree), call);
            if (_stepsLeft < 0 || _pending.Count > PendingCalls.MaxSlots)
                return new KeyVerdict(call.Key, Verdict.GaveUp, [], $"{call.Key}: gave up the search at {call}");
            if (_nodes.Count == 0)
                return Explain(call);
        }

        return null;
    }

    private static bool HasReturned(Operation operation, int from) =>
        (operation.IsAcknowledged || operation.IsConditionFailed) && operation.IsQuorum && operation.From == from;

    /// <summary>The most that ring time may have been at that moment, by the operation's clocks.</summary>
    private static long? LatestAt(Operation? operation, long ticks) =>
        operation?.Clocks?.Latest - ((operation?.End - ticks) / TimeSpan.TicksPerMillisecond);

    private bool IsFree(int slot) => !_pending.ContainsKey(slot);

    /// <summary>Only those orders go on in which the call has taken effect.</summary>
    private void Return(int slot, long time)
    {
        var bit = 1UL << slot;
        var seen = _nodes.Select(node => WithReads(node, time)).ToHashSet();
        var todo = new Stack<Node>(seen);
        _nodes = [];
        while (_stepsLeft >= 0 && todo.TryPop(out var node))
        {
            if ((node.Done & bit) != 0)
            {
                _nodes.Add(node with { Done = node.Done & ~bit });
                continue;
            }

            foreach (var next in AfterOneWrite(node, time).Select(next => WithReads(next, time)).Where(seen.Add))
                todo.Push(next);
        }

        _pending.Remove(slot);
    }

    /// <summary>A read changes nothing, so it takes effect as soon as it can.</summary>
    private Node WithReads(Node node, long time)
    {
        _stepsLeft--;
        foreach (var (slot, call) in _pending)
        {
            if (!call.MayApply && node.State.Explains(call, LatestAt(call, time)))
                node = node with { Done = node.Done | 1UL << slot };
        }

        return node;
    }

    private IEnumerable<Node> AfterOneWrite(Node node, long time)
    {
        var writes = _pending.Where(call => call.Value.MayApply && (node.Done >> call.Key & 1) == 0).ToList();
        // Acknowledged writes take effect in the order of their versions.
        var lowest = writes.Where(call => call.Value.IsAcknowledged).Min(call => call.Value.Version);
        foreach (var (slot, write) in writes.Where(call => !(call.Value.IsAcknowledged && call.Value.Version > lowest)))
        {
            if (node.State.After(write, LatestAt(write.IsAcknowledged ? write : _mostAhead, time)) is { } state)
                yield return new Node(node.Done | 1UL << slot, state);
        }

        foreach (var write in _open.Where(write => write.Start <= time))
        {
            if (node.State.After(write, LatestAt(_mostAhead, time)) is { } state)
                yield return node with { State = state };
        }
    }

    private KeyVerdict Explain(Operation stuck)
    {
        Operation[] writes =
        [
            .. _calls.Concat(_open).Where(other => other.MayApply && other != stuck && !stuck.Precedes(other))
                .OrderBy(other => other.Start).TakeLast(Shown),
        ];
        var what = stuck switch
        {
            { MayApply: true, Condition.NeedsValue: false } => "has taken a key that was held",
            { MayApply: false, Value: null, Version: null } => "has missed a value that had not expired",
            { MayApply: true, Condition: null } => "has a lower version than an earlier write",
            _ => "has found a value that had expired or was replaced",
        };
        return new KeyVerdict(
            stuck.Key, Verdict.NotLinearizable, [.. writes, stuck],
            $"{stuck.Key}: this {what}: {stuck}. The last writes were:"
            + string.Concat(writes.Select(write => $"\n  {write}")));
    }

    /// <param name="Done">A bit for each slot of a call in flight: it has taken effect.</param>
    private readonly record struct Node(ulong Done, LapseState State);
}
