using KvMessages;
using KvMessages.Replica;

namespace KvNode.Ballots;

/// <summary>An entry that a request has sent without getting a majority, and that a replica may hold.</summary>
/// <param name="Tag"><see cref="Version.None"/> = the request has sent none, or none that can still surface.</param>
/// <param name="IsTraceable">The key has the same owners as when it was sent, so their memories cover its life.</param>
internal readonly record struct Attempt(Version Tag, bool IsTraceable)
{
    public static Attempt None => default;

    public bool Exists => Tag != Version.None;

    /// <summary>Finds out from a ballot's promises what has become of the entry.</summary>
    /// <param name="basis">The newest entry among the promises.</param>
    /// <param name="owners">The promise of each present owner; null where there is none.</param>
    public Fate Judge(Entry? basis, IReadOnlyList<Promised?> owners)
    {
        // A key's tags rise, so nothing that has followed the attempt can have a lower one.
        if (!Exists || basis is null || basis.Tag < Tag)
            return Fate.Dead;
        List<Promised> promises = IsTraceable ? [.. owners.OfType<Promised>()] : [];
        var majority = Quorum.Majority(owners.Count).Ack;
        // Minorities that showed it under different versions do not add up: nothing has built on either.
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
    /// <summary>Nothing has built on it, and nothing will once a majority holds the newest entry above it.</summary>
    Dead,

    /// <summary>It is the newest entry, and is applied once a majority holds it.</summary>
    Leading,

    /// <summary>A majority has shown it.</summary>
    Applied,

    /// <summary>It is overwritten, and replicas that are silent or have forgotten may have shown it before.</summary>
    Undecided,
}
