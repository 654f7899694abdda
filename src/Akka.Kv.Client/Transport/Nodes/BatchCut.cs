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

    /// <summary>
    /// Takes the failures of one batch. Those of several batches do not add up, or the cut would outlast an outage.
    /// </summary>
    public void Ended(IEnumerable<FailedRequest> failures)
    {
        var sizes = failures.Where(MayBeDueToSize).Select(failure => failure.Size).ToList();
        if (sizes.Count == 0)
            return;
        lock (_gate)
        {
            _limit = Math.Min(_limit, Math.Max(sizes.Min() / 4, Min));
            _left = Math.Max(_left, Requests * sizes.Count);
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

    /// <summary>Whether smaller requests might have been served. A proxy may give up before the client does.</summary>
    private bool MayBeDueToSize(FailedRequest request) =>
        request is { Operations: > 1, BodySize: > Min } && request.Duration > attemptTimeout * 0.4;
}

/// <summary>A request of a batch that has failed as a whole.</summary>
/// <param name="Size">The bound by which it was packed, which is several times its body for tiny operations.</param>
internal readonly record struct FailedRequest(int Operations, int Size, int BodySize, TimeSpan Duration);
