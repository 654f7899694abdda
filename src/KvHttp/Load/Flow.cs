namespace KvHttp.Load;

/// <summary>One client's requests of one kind, which together have one share of a <see cref="FairWindow"/>.</summary>
internal sealed class Flow(string client, Lane lane)
{
    private long _cost;
    private int _requests;

    public FairWindow Window => lane.Window;

    public string Client => client;

    public Lane Lane => lane;

    /// <summary>The oldest is first. Changed only by the <see cref="FairQueue"/>, under its lock.</summary>
    public LinkedList<QueuedWork> Waiting { get; } = [];

    public LinkedListNode<Flow> Place => field ??= new(this);

    public long Cost => Volatile.Read(ref _cost);

    public int Requests => Volatile.Read(ref _requests);

    /// <summary>The average size of the values that the flow has recently read. A race may lose a sample.</summary>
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
