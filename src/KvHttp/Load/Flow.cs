namespace KvHttp.Load;

/// <summary>One client's requests of one kind, which together have one share of a <see cref="FairWindow"/>.</summary>
internal sealed class Flow(string client)
{
    private long _cost;
    private int _requests;

    public string Client => client;

    /// <summary>Changed only under the window's lock.</summary>
    public FlowQueue<QueuedWork>.Line Line { get; } = new();

    public bool IsWaiting => Line.Requests.Count > 0;

    public long Cost => Volatile.Read(ref _cost);

    public int Requests => Volatile.Read(ref _requests);

    /// <summary>The average size of the values that it has lately read. Racing updates may lose a sample.</summary>
    public int ReadSize { get; private set; }

    public void LearnReadSize(int size) => ReadSize += (size - ReadSize) / 8;

    /// <summary>Changes what the flow has in flight.</summary>
    /// <returns>1 if it had nothing before, -1 if it has nothing now, and otherwise 0.</returns>
    public int Add(long cost, int requests)
    {
        Interlocked.Add(ref _cost, cost);
        var now = Interlocked.Add(ref _requests, requests);
        return Math.Sign(now) - Math.Sign(now - requests);
    }
}
