namespace KvNode.Clock;

/// <summary>What a node knows of its ring's clocks at one moment, in milliseconds.</summary>
/// <param name="Members">The size of the ring, this node included.</param>
/// <param name="Steady">What the monotonic clock shows.</param>
/// <param name="Own">The local wall clock minus the monotonic clock.</param>
/// <param name="Peers">The voters whose clocks were measured.</param>
internal sealed record ClockPoll(int Members, long Steady, long Own, IReadOnlyList<PeerClock> Peers)
{
    /// <summary>False while this node is no member: a majority that includes it may be none of the ring.</summary>
    public bool HasVote { get; init; } = true;

    /// <summary>Whether another voter has answered in this run, or there is none.</summary>
    public bool IsAnswered { get; init; } = true;

    /// <summary>The id of this node's ring.</summary>
    public ulong Ring { get; init; }

    /// <inheritdoc cref="ClockComparison.LapsesAt"/>
    public long LapsesAt { get; init; } = long.MaxValue;

    public IEnumerable<PeerClock> Heard => Peers.Where(peer => peer.IsHeard);

    /// <summary>
    /// Whether a majority of the clocks, or all that are heard, were asked for after this moment. It takes at least one
    /// peer: the others close their connections to a paused node, so it hears none when it resumes.
    /// </summary>
    /// <param name="moment">By the monotonic clock.</param>
    public bool WasReadAfter(long moment)
    {
        var read = Heard.Count(peer => peer.SentAt > moment);
        return Members == 1 || read > Members / 2 || (read > 0 && read == Heard.Count());
    }
}
