namespace KvNode.Replica;

/// <summary>
/// A ballot that this replica has promised, and whose coordinator is presumably still at work. Meanwhile the replica
/// does not close the promise, and other nodes' ballots wait. Claims only delay requests, so safety never rests on one.
/// </summary>
/// <param name="Since">When the replica took the prepare, by the clock of <paramref name="Deadline"/>.</param>
/// <param name="Deadline">The prepare's.</param>
internal sealed record Claim(Version Ballot, TimeSpan Since, TimeSpan Deadline)
{
    /// <summary>A ballot that fits the default deadline sends its entry within half of that.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    /// <summary>The entry that closes the promise is being journaled.</summary>
    public bool IsEnding { get; init; }

    public bool IsLiveAt(TimeSpan now) => IsEnding || now < Deadline;

    /// <summary>
    /// Only higher ballots wait, so no two wait for each other. The claim's entry may have been lost, so after
    /// <see cref="Grace"/> a ballot waits only while it has more time left than the claim has taken.
    /// </summary>
    public ClaimVerdict Judge(PrepareReplica prepare, TimeSpan now)
    {
        if (prepare.Ballot <= Ballot)
            return ClaimVerdict.Pass;
        var age = now - Since;
        var isWorthWaiting = IsEnding || age < Grace || age < prepare.Deadline - now;
        // A node begins a ballot when it is done with its last one.
        return prepare.Ballot.Node != Ballot.Node && IsLiveAt(now) && isWorthWaiting
            ? ClaimVerdict.Wait
            : ClaimVerdict.EndClaim;
    }
}

/// <summary>What a <see cref="Claim"/> means for another prepare of its key.</summary>
internal enum ClaimVerdict
{
    /// <summary>Nothing: the replica's rules answer the prepare.</summary>
    Pass,

    Wait,

    /// <summary>The claim is over, and the lowest of the waiting ballots is next.</summary>
    EndClaim,
}
