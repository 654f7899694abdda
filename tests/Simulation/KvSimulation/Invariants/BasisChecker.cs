namespace KvSimulation.Invariants;

/// <summary>
/// Checks that each ballot has built on the basis that its promises allow. A wrong basis harms a client only if the
/// entry that was passed over comes back, or the one that was built on is lost.
/// </summary>
internal sealed class BasisChecker(RingLedger ledger, Tally reached)
{
    /// <summary>The newest entry of each quorum among the promises. The coordinator may have heard any one.</summary>
    public static IEnumerable<Sighting> BasesOf(Key key, List<SentPromise> promises) => promises
        .Select(promise => promise.Row).DistinctBy(row => row.Version)
        .Where(basis => IsQuorum(key, promises.Where(promise => promise.Row.Version <= basis.Version)));

    public static bool IsFirm(Key key, List<SentPromise> promises, Sighting basis) =>
        IsQuorum(key, promises.Where(promise => promise.Row.Version == basis.Version));

    /// <summary>
    /// A ballot sends one entry. A write needs a firm basis, which for a commit has the transaction's id as its tag. A
    /// lift keeps the tag of its basis, unless it settles an intent, which the <see cref="OutcomeChecker"/> judges.
    /// </summary>
    public IEnumerable<string> Objections() =>
        from ballot in ledger.Attempts.Accepts.Keys
        let accepts = ledger.Attempts.Accepts[ballot]
        let lack = accepts.Count > 1 ? "it has sent another entry before" : LackOf(ballot.Key, accepts[0])
        where lack is not null
        select $"{accepts[^1].Describe(ballot.Key)}, but {lack}";

    private static bool IsQuorum(Key key, IEnumerable<SentPromise> promises) =>
        Quorums.IsOfBallot(promises.Select(promise => promise.Row.Source), key.Partition);

    /// <summary>The list of views and the veto keys get a new tag by a lift.</summary>
    private static bool MayLift(Key key, Sighting basis, Sighting lifted) =>
        lifted.Tag == (basis.Version == Version.None ? lifted.Version : basis.Tag)
        || (basis.Intent is not null && lifted.Intent != basis.Intent)
        || (key.IsHidden && !HiddenKeys.IsSlot(key) && lifted.Tag == lifted.Version);

    private string? LackOf(Key key, SentAccept accept)
    {
        reached.Add("replica: basis judged");
        var promises = ledger.Attempts.PromisesBefore(key, accept);
        var bases = BasesOf(key, promises);
        if (accept.IsLift)
            return bases.Any(basis => MayLift(key, basis, accept.Row)) ? null : "no quorum has promised it that basis";
        var firm = bases.Where(basis => IsFirm(key, promises, basis)).ToList();
        if (firm.Count == 0)
            return "no quorum has promised it with one version";
        return ledger.Slots.In(key, accept.Row.Version) is { Id: var id } && !firm.Exists(basis => basis.Tag == id)
            ? $"the slot was no longer open for the commit {id}"
            : null;
    }
}
