namespace KvHttp.Batches;

/// <summary>
/// A batch's part of an admission window. The batch waits for it once, and then passes it from one operation to the
/// next. So a batch that has begun gets on with its work, and one that is larger than the window does not flood the
/// replicas.
/// </summary>
internal sealed class BatchTurn(FairWindows windows, Turn turn, IReadOnlyList<BatchOperation> operations) : IDisposable
{
    private readonly FairWindow _window = turn.Flow.Window;
    private Work _held = turn.Departure.Work with { IsDivisible = false };
    private bool _isAlone = turn.Departure.IsAlone;
    private (long Cost, int Count) _running;
    private (long Cost, int Count) _unfinished = (operations.Sum(one => one.Work.Cost), operations.Count);

    /// <summary>What a batch waits for, if it begins with this many operations.</summary>
    public static Work WorkOf(IReadOnlyList<BatchOperation> operations, int atOnce) =>
        new(operations.Take(atOnce).Sum(one => one.Work.Cost), atOnce)
        {
            IsDivisible = true,
            Target = operations.MinBy(one => one.Options.Target.Spare) is { } strictest
                ? new(strictest.Options.Quorum, Keys: operations.Select(one => one.Options.Key))
                : default,
        };

    /// <summary>One operation may always run. On true, the caller must <see cref="End"/> it.</summary>
    public bool TryBegin(BatchOperation operation)
    {
        var cost = _running.Cost + operation.Work.Cost;
        var count = _running.Count + 1;
        if (!TryGrowTo(cost, count) && count > 1)
            return false;
        _running = (cost, count);
        return true;
    }

    public void End(BatchOperation operation)
    {
        var cost = operation.Work.Cost;
        _running = (_running.Cost - cost, _running.Count - 1);
        _unfinished = (_unfinished.Cost - cost, _unfinished.Count - 1);
    }

    /// <summary>Returns what the batch no longer needs, and follows a window that has shrunk.</summary>
    public void Trim()
    {
        var cost = Math.Min(_held.Cost, Math.Clamp(_window.Size, _running.Cost, _unfinished.Cost));
        var requests = Math.Min(_held.Requests, _unfinished.Count);
        _window.Return(turn.Flow, _held with { Cost = _held.Cost - cost, Requests = _held.Requests - requests });
        _held = _held with { Cost = cost, Requests = requests };
    }

    /// <summary>Notes that a request goes to the front. The caller must report its <see cref="Answer"/>.</summary>
    /// <returns>Null if its latency will say nothing about this window.</returns>
    public Departure? Depart(BatchOperation operation, ClientRequest request)
    {
        var hasRival = request.NeedsBallot && windows.Ballots.Enter(request.Key, isCharged: true);
        if (hasRival || operation.Options.IsWrite != (_window.Group == windows.Writes))
            return null;
        var work = operation.Work with { Target = operation.Options.Target };
        var departure = new Departure(work, windows.Queue.Now, Math.Max(_window.Load, work.Cost), _isAlone);
        _isAlone = false;
        return departure;
    }

    public void Answer(ClientRequest request, Departure? departure, ClientReply? reply)
    {
        if (request.NeedsBallot)
            windows.Ballots.Leave(request.Key, isCharged: true);
        if (departure is { } measured && reply is not null)
            _window.Learn(measured, reply);
    }

    public void Dispose() => _window.Return(turn.Flow, _held);

    private bool TryGrowTo(long cost, int count)
    {
        var more = _held with { Cost = Math.Max(0, cost - _held.Cost), Requests = Math.Max(0, count - _held.Requests) };
        if (more is not { Cost: 0, Requests: 0 } && !_window.TryEnter(turn.Flow, more, out _))
            return false;
        _held = _held with { Cost = _held.Cost + more.Cost, Requests = _held.Requests + more.Requests };
        return true;
    }
}
