namespace KvNode.Watches;

/// <summary>
/// Runs a limited number of calls at a time, in order. Equal calls that are still queued run once for all callers. No
/// caller joins a running call, whose result might be older than what it knows.
/// </summary>
/// <param name="run">Starts a call, and later passes its result on.</param>
internal sealed class CallQueue<TCall, TResult>(int limit, Action<TCall, Action<TResult>> run)
    where TCall : notnull
{
    private readonly Queue<TCall> _order = [];
    private readonly Dictionary<TCall, List<(Func<bool> IsWanted, Action<TResult> Then)>> _callers = [];
    private int _running;

    public void Add(TCall call, Func<bool> isWanted, Action<TResult> then)
    {
        if (_callers.TryAdd(call, []))
            _order.Enqueue(call);
        _callers[call].Add((isWanted, then));
    }

    public void Run()
    {
        while (_running < limit && _order.TryDequeue(out var call))
        {
            _callers.Remove(call, out var callers);
            if (!callers!.Exists(caller => caller.IsWanted()))
                continue;
            _running++;
            run(call, result =>
            {
                _running--;
                foreach (var caller in callers.Where(caller => caller.IsWanted()))
                    caller.Then(result);
            });
        }
    }
}
