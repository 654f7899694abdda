using Akka.Kv.Client.Batches;

namespace Akka.Kv.Client.Prefixes;

/// <summary>
/// Knows how long a deletion's unanswered requests can still delete. A connection can break long before its request
/// expires, and the node may hold that request.
/// </summary>
internal sealed class StrayPages(Clock clock)
{
    private Expiration _last;
    private Expiration _latestLost;

    /// <summary>It has served a page, and so told ring time.</summary>
    private Node? _lastAnswering;

    /// <returns>The expiry of a request that is about to be sent, in Unix milliseconds.</returns>
    public long Date(Node node, TimeSpan timeout)
    {
        _last = new(clock.Now + BatchExpiry.LifeOf(timeout), BatchExpiry.For(node, timeout, clock.Provider));
        return _last.NotAfter;
    }

    public void LoseLast() => _latestLost =
        new(TimeSpan.Max(_latestLost.Intended, _last.Intended), Math.Max(_latestLost.NotAfter, _last.NotAfter));

    public void Answered(Node node) => _lastAnswering = node;

    /// <summary>
    /// Zero or less if all have expired. The first request to a node is dated by the client's clock, so it lives longer
    /// than intended if that clock is ahead.
    /// </summary>
    public TimeSpan TimeLeft()
    {
        if (_latestLost == default)
            return TimeSpan.Zero;
        var intended = _latestLost.Intended - clock.Now;
        return _lastAnswering is null
            ? intended
            : TimeSpan.Max(intended, BatchExpiry.TimeUntil(_latestLost.NotAfter, _lastAnswering, clock.Provider));
    }

    /// <param name="Intended">By the client's monotonic clock.</param>
    /// <param name="NotAfter">What the node was told.</param>
    private readonly record struct Expiration(TimeSpan Intended, long NotAfter);
}
