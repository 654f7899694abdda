namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// Makes a few requests of batches smaller after one has timed out, so that the caller's repeat gets through a slow
/// link. They are counted, since the timeout may have had another cause than size.
/// </summary>
internal sealed class BatchCut(TimeSpan attemptTimeout)
{
    /// <summary>A request up to this size does not time out because of its size.</summary>
    private const int Min = 4 << 10;

    /// <summary>Any two requests in a row exceed the limit, so eight of a quarter's size hold what was lost.</summary>
    private const int Requests = 8;

    private readonly Lock _gate = new();
    private long _limit = long.MaxValue;
    private long _left;

    /// <summary>Whether smaller requests might have been served. A proxy may give up before the client does.</summary>
    public bool MayBeDueToSize(int operations, int bodySize, TimeSpan failedAfter) =>
        operations > 1 && bodySize > Min && failedAfter > attemptTimeout * 0.4;

    /// <param name="sizes">Of the requests of one batch that have timed out.</param>
    public void TimedOut(IEnumerable<int> sizes)
    {
        lock (_gate)
        {
            foreach (var size in sizes)
            {
                _limit = Math.Min(_limit, Math.Max(size / 4, Min));
                _left += Requests;
            }
        }
    }

    /// <summary>Whether a request must end before it reaches this size. If so, it is counted.</summary>
    public bool TrySplit(long size)
    {
        lock (_gate)
        {
            if (size <= _limit)
                return false;
            if (--_left == 0)
                _limit = long.MaxValue;
            return true;
        }
    }
}
