using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>
/// Decides where the copies of a partition must be compared, and what happens to each key there. The newest entry wins,
/// with one exception: below <see cref="Settled"/> tombstones may be gone, so there a key that no sound copy has was
/// deleted. A copy is sound if it is an owner's, is whole, and has taken part in the repairs up to that version.
/// </summary>
internal sealed class ExchangeRules
{
    private readonly int[] _all;
    private readonly bool[] _isSound;

    public ExchangeRules(Party[] parties)
    {
        Parties = parties;
        _all = [.. Enumerable.Range(0, parties.Length)];
        Settled = parties.Where(IsWholeOwner).Select(party => party.Summary.Mark.Settled).DefaultIfEmpty().Max();
        _isSound = Array.ConvertAll(parties, party => IsWholeOwner(party) && party.Summary.Mark.Floor >= Settled);
    }

    public Party[] Parties { get; }

    public Version Settled { get; }

    /// <summary>Whether there may be work below a node of the trees.</summary>
    /// <param name="hashes">Its hash for each party; 0 = empty.</param>
    public bool Differ(ulong[] hashes)
    {
        if (Array.FindIndex(Parties, party => party.Role == Role.Cleanup) is var shedder and >= 0)
            return hashes[shedder] != 0;
        return _all.Any(one => Parties[one].Role != Role.Source && _all.Any(other => hashes[other] != hashes[one]
            && (hashes[one] != 0 || Parties[one].Role == Role.Target)
            && (hashes[other] != 0 || (_isSound[other] && !_isSound[one]))));
    }

    /// <param name="held">The key's entry at each party; at least one has one.</param>
    /// <returns>Null when there is nothing to do.</returns>
    public KeyRepair? Judge(EntryStamp?[] held)
    {
        var newest = held.Aggregate((best, one) => one?.Supersedes(best) == true ? one : best)!.Value;
        var isOld = newest.Version < Settled;
        var isDeleted = isOld && !_all.Any(party => _isSound[party] && held[party] is { IsTombstone: false });
        // An old tombstone is needed only where it has a value to remove.
        var isNeeded = !isOld || !newest.IsTombstone;
        var receivers = Array.FindAll(_all, party => !isDeleted && newest.Supersedes(held[party])
            && (held[party] is null
                ? isNeeded && Parties[party].Role == Role.Target
                : Parties[party].Role is Role.Target or Role.Stray));
        var purges = Array.FindAll(_all, party => held[party] is not null
            && (Parties[party].Role == Role.Cleanup || (isDeleted && MayDrop(party))));
        if (receivers.Length + purges.Length == 0)
            return null;
        return new KeyRepair(
            newest,
            [.. Parties.Where((_, party) => !newest.Supersedes(held[party]))],
            Array.ConvertAll(receivers, party => Parties[party]),
            Array.ConvertAll(purges, party => (Parties[party], held[party]!.Value.Version)));
    }

    private static bool IsWholeOwner(Party party) => party is { IsOwner: true, Summary.IsWhole: true };

    /// <summary>A sound copy keeps its tombstone until its own mark turns late writes away.</summary>
    private bool MayDrop(int party) =>
        Parties[party].Role != Role.Source && (!_isSound[party] || Parties[party].Summary.Mark.Settled >= Settled);
}
