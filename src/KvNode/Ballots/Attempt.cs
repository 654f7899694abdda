namespace KvNode.Ballots;

/// <summary>An entry that a request has sent without getting a majority, and that a replica may hold.</summary>
/// <param name="Tag"><see cref="Version.None"/> = the request has sent no entry that can still take effect.</param>
/// <param name="IsTraceable">The key's owners have not changed since the entry was sent, so they can report whether
/// they have shown it.</param>
internal readonly record struct Attempt(Version Tag, bool IsTraceable)
{
    public static Attempt None => default;

    public bool Exists => Tag != Version.None;

    /// <summary>
    /// Finds out from a ballot's promises what has become of the entry. A replica has <em>shown</em> an entry if it has
    /// returned it to a read or with a promise.
    /// </summary>
    /// <param name="basis">The newest entry among the promises.</param>
    /// <param name="owners">The promise of each present owner; null where there is none.</param>
    public Fate Judge(Entry? basis, IReadOnlyList<Promised?> owners)
    {
        // A key's tags rise, so nothing that has followed the attempt can have a lower one.
        if (!Exists || basis is null || basis.Tag < Tag)
            return Fate.Dead;
        List<Promised> promises = IsTraceable ? [.. owners.OfType<Promised>()] : [];
        var majority = Quorum.Majority(owners.Count).Ack;
        // Count each version apart: a ballot builds only on an entry that a majority has shown under one version.
        var shownBy = promises.SelectMany(promise => promise.ShownAs.Distinct()).CountBy(version => version)
            .Select(votes => votes.Value).DefaultIfEmpty().Max();
        if (shownBy >= majority)
            return Fate.Applied;
        if (basis.Tag == Tag)
            return Fate.Leading;
        var inDoubt = owners.Count - promises.Count(promise => !promise.MayHaveForgotten);
        return shownBy + inDoubt < majority ? Fate.Dead : Fate.Undecided;
    }
}

/// <summary>What has become of an <see cref="Attempt"/>.</summary>
internal enum Fate
{
    /// <summary>
    /// No write has built on it, and none will once a majority holds the basis under a higher version.
    /// </summary>
    Dead,

    /// <summary>It is the newest entry, and is applied once a majority holds it.</summary>
    Leading,

    /// <summary>A majority has shown it under one version, so it has taken effect.</summary>
    Applied,

    /// <summary>
    /// It was overwritten, and may have taken effect first: too many replicas are silent, or have forgotten what they
    /// have shown.
    /// </summary>
    Undecided,
}
