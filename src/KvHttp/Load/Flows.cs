using System.Collections.Concurrent;

namespace KvHttp.Load;

/// <summary>
/// The flows of a window, and what they have in flight. A client's large requests and its ballots are flows of their
/// own, so an import does not cost a lease even where both come from one address. Thread-safe, without a lock: racing
/// requests may overdraw the size a little, but never the <paramref name="ceiling"/> of requests.
/// </summary>
internal sealed class Flows(Lane ceiling)
{
    private const int FewFlows = 1024;

    private readonly ConcurrentDictionary<(string Client, bool IsLarge, bool HasBallots), Flow> _flows = new();
    private int _untilSweep = FewFlows;
    private long _cost;
    private int _active;

    /// <summary>A sixteenth stays free for others, in case one flow's requests all hang.</summary>
    public int MaxRequestsOfOne => (int)(ceiling.Limit - ceiling.Limit / 16);

    public long Cost => Volatile.Read(ref _cost);

    public int Count => _flows.Count;

    public Flow Of(string client, in Work work)
    {
        var name = (client, work.IsLarge, work.HasBallots);
        if (_flows.TryGetValue(name, out var flow))
            return flow;
        if (Interlocked.Decrement(ref _untilSweep) == 0)
            ForgetIdle();
        return _flows.GetOrAdd(name, static name => new Flow(name.Client));
    }

    /// <summary>
    /// Whether most of the work fits. Any work fits a half-empty window, or small requests would starve it.
    /// </summary>
    public bool HasRoom(in Work work, long size) => Cost + Math.Min(work.Cost, size) / 2 <= size;

    /// <summary>Whether the flow would stay within an equal share, which it gets even if the window is full.</summary>
    public bool IsWithinShare(Flow flow, in Work work, long size) =>
        flow.Cost + work.Cost <= size / Math.Max(1, Volatile.Read(ref _active) + (flow.Requests == 0 ? 1 : 0));

    /// <param name="load">The cost in flight, with this work.</param>
    public bool TryTake(Flow flow, in Work work, out long load)
    {
        load = 0;
        if (work.Requests > MaxRequestsOfOne - flow.Requests || !ceiling.TryTake(work.Requests))
            return false;
        load = Add(flow, work.Cost, work.Requests);
        return true;
    }

    public void Return(Flow flow, long cost, int requests)
    {
        Add(flow, -cost, -requests);
        ceiling.Return(requests);
    }

    private long Add(Flow flow, long cost, int requests)
    {
        if (flow.Add(cost, requests) is not 0 and var change)
            Interlocked.Add(ref _active, change);
        return Interlocked.Add(ref _cost, cost);
    }

    /// <summary>A request that has just found its flow keeps it, and its client briefly has two.</summary>
    private void ForgetIdle()
    {
        foreach (var entry in _flows.Where(entry => entry.Value is { Requests: 0, IsWaiting: false }))
            _flows.TryRemove(entry);
        Volatile.Write(ref _untilSweep, Math.Max(FewFlows, Count));
    }
}
