namespace KvNode.Clock;

/// <summary>
/// Keeps the ring's time from falling back while no majority of clocks agrees. The time then runs on by the monotonic
/// clock, but never passes the latest wall clock that is heard. Nodes share it, so that one that restarts learns it,
/// but only their wall clocks vote. All times are offsets from this node's monotonic clock, in milliseconds.
/// </summary>
/// <param name="restored">A time that the ring had reached when this node last ran.</param>
internal sealed class Holdover(long restored)
{
    /// <summary>A majority of clocks has agreed in this run.</summary>
    public bool WasAgreed { get; private set; }

    /// <summary>The ring's time when a peer was last heard; null before that.</summary>
    public long? ReachedOffset { get; private set; }

    /// <param name="members">The size of the ring, this node included.</param>
    /// <param name="own">The local wall clock.</param>
    /// <param name="peers">The clocks that <paramref name="comparison"/> was made of.</param>
    public ClockComparison Apply(ClockComparison comparison, int members, long own, IReadOnlyList<PeerClock> peers)
    {
        if (peers.Count == 0)
            return comparison;
        PeerClock[] heard = [.. peers.Where(peer => peer.IsHeard)];
        var agreeing = 1 + heard.Length - comparison.Nodes.Count;
        var least = comparison.AtLeast.With(own);
        var most = least;
        var isAgreed = comparison.Verdict == ClockVerdict.OddOneOut || agreeing > members / 2;
        WasAgreed |= isAgreed;
        if (!isAgreed)
        {
            least = Math.Max(least, CarriedOn(own, heard, reading => reading.Lowest));
            most = Math.Max(least, CarriedOn(own, heard, reading => reading.Highest));
        }

        if (heard.Length > 0)
        {
            ReachedOffset = least;
        }
        else if (ReachedOffset is { } reached)
        {
            // The last readings may be of clocks that were ahead; they must not confirm a jump of the local one.
            comparison = comparison with { AtLeast = comparison.AtLeast.NotAfter(reached) };
            least = Math.Min(least, reached);
        }

        // This also covers a local clock that falls back before the next comparison.
        return comparison with
        {
            AtLeast = comparison.AtLeast.NotBefore(least),
            AtMost = comparison.AtMost.NotBefore(most),
            // Until a majority has agreed, the time that is held may be that of a slow clock.
            LatestPossible = WasAgreed ? ReachedOffset : peers.Select(peer => peer.Reading.Lowest).Append(own).Max(),
        };
    }

    private long CarriedOn(long own, PeerClock[] heard, Func<ClockReading, long> bound)
    {
        var latestPeer = heard.Select(peer => bound(peer.Reading)).DefaultIfEmpty(long.MinValue).Max();
        // The restored time may stem from this node's own wrong clock, so only a peer's clock can confirm it.
        var reached = heard.Where(peer => !(WasAgreed && peer.IsGuessing))
            .Select(peer => peer.RingTime is { } theirs ? bound(theirs) : long.MinValue)
            .Append(ReachedOffset ?? Math.Min(restored, latestPeer)).Max();
        return Math.Min(reached, Math.Max(own, latestPeer));
    }
}
