using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>
/// Decides where the copies of a partition must be compared, and what happens to each key there. The newest entry wins,
/// unless it is <em>old</em>: below <see cref="Settled"/>, where the tombstone that deleted it may have been collected.
/// <para>The invariant: <b>every sound copy holds every old value that is still alive</b>. A copy is sound if it is an
/// owner's, is whole, and has taken part in the repairs that settled that version. The first raised the cutoffs,
/// which keep older writes out; the second made the owners equal below the cutoffs. Since then a sound copy has dropped
/// only tombstones there. So an old key for which no sound copy has a value was deleted, whatever the other copies
/// hold. docs/design/repair.md follows one such key.</para>
/// </summary>
internal sealed class ExchangeRules
{
    private const ulong Empty = 0;

    private readonly int[] _all;
    private readonly bool[] _isSound;

    public ExchangeRules(Participant[] participants)
    {
        Participants = participants;
        _all = [.. Enumerable.Range(0, participants.Length)];
        Settled = participants.Where(IsWholeOwner).Select(each => each.Summary.Mark.Settled).DefaultIfEmpty().Max();
        _isSound = Array.ConvertAll(participants, IsSound);
    }

    public Participant[] Participants { get; }

    /// <summary>Whether copies that count in quorums are repaired without one of the owners.</summary>
    public bool LacksOwner { get; init; }

    /// <summary>
    /// The highest settled version of a whole owner. That owner is sound, so the invariant has a witness. Without a
    /// whole owner no entry is old, and no key counts as deleted.
    /// </summary>
    public Version Settled { get; }

    /// <summary>
    /// Whether there may be work below a node of the trees. A needless true costs a listing, in which
    /// <see cref="Judge"/> decides.
    /// </summary>
    /// <param name="hashes">Its hash for each participant; 0 = empty.</param>
    public bool Differ(ulong[] hashes)
    {
        // A cleanup has to remove all its rows, even those that equal the owners'. It repairs no other keys.
        if (Array.FindIndex(Participants, participant => participant.Role == Role.Cleanup) is var cleanup and >= 0)
            return hashes[cleanup] != Empty;
        return _all.Any(each => MayChange(each) && _all.Any(other => MayNeedWork(each, other, hashes)));
    }

    /// <param name="held">The key's entry at each participant; at least one has one.</param>
    /// <returns>Null when there is nothing to do.</returns>
    public KeyRepair? Judge(EntryStamp?[] held)
    {
        var newest = held.Aggregate((best, one) => one?.Supersedes(best) == true ? one : best)!.Value;
        // By the invariant, a sound copy would hold the value if the key were alive.
        var isDeleted = IsOld(newest) && !HasSoundValue(held);
        // Copying a deleted value would bring it back, and its tombstone is not needed: the rows are purged instead.
        var receivers = isDeleted ? [] : Array.FindAll(_all, each => Receives(each, held[each], newest));
        var purges = Array.FindAll(
            _all, each => held[each] is not null && (HandsOver(each) || (isDeleted && MayForget(each))));
        if (receivers.Length + purges.Length == 0)
            return null;
        return new KeyRepair(
            newest,
            [.. Participants.Where((_, participant) => !newest.Supersedes(held[participant]))],
            Array.ConvertAll(receivers, participant => Participants[participant]),
            Array.ConvertAll(purges, participant => (Participants[participant], held[participant]!.Value.Version)))
        {
            LargestValue = receivers.Concat(purges).Select(each => held[each]?.Size ?? 0)
                .Append(receivers.Length > 0 ? newest.Size : 0).Max(),
        };
    }

    /// <summary>Any other copy may lack a key that is alive: it never got the key, or has lost it.</summary>
    private static bool IsWholeOwner(Participant participant) =>
        participant is { IsOwner: true, Summary.IsWhole: true };

    /// <summary>
    /// Every node's cutoff had reached a version before it was settled. A lower cutoff shows a copy that missed those
    /// repairs, as one that was rolled back.
    /// </summary>
    private bool IsSound(Participant participant) =>
        IsWholeOwner(participant) && participant.Summary.Mark.Cutoff >= Settled;

    /// <summary>A source is only read, so its own gaps and stale rows are no work for this exchange.</summary>
    private bool MayChange(int participant) => Participants[participant].Role != Role.Source;

    /// <summary>Whether the other copy may be a reason to change this participant's.</summary>
    private bool MayNeedWork(int participant, int other, ulong[] hashes)
    {
        // The same keys in the same versions: neither copy can correct the other.
        if (hashes[participant] == hashes[other])
            return false;
        // The participant lacks all that the other has, and has no row to refresh or to purge.
        if (hashes[participant] == Empty)
            return GetsMissingKeys(participant);
        // The other has nothing to give, but its emptiness may prove that the participant's keys were deleted.
        if (hashes[other] == Empty)
            return MayProveDeletion(other, participant);
        // Both have entries, and only a listing shows which is behind.
        return true;
    }

    /// <summary>A stray is not completed: no quorum relies on it for a key that it never stored.</summary>
    private bool GetsMissingKeys(int participant) => Participants[participant].Role == Role.Target;

    /// <summary>
    /// A missing key proves a deletion only on a sound copy, and only against an unsound one: a sound copy's values are
    /// alive, and its node collects its old tombstones.
    /// </summary>
    private bool MayProveDeletion(int witness, int participant) => _isSound[witness] && !_isSound[participant];

    /// <summary>No tombstone was collected from <see cref="Settled"/> on, so there a missing key is a gap.</summary>
    private bool IsOld(EntryStamp entry) => entry.Version < Settled;

    /// <summary>A value on an unsound copy proves nothing: that copy may have missed the deletion.</summary>
    private bool HasSoundValue(EntryStamp?[] held) =>
        _all.Any(participant => _isSound[participant] && held[participant] is { IsTombstone: false });

    /// <summary>Whether the participant gets the newest entry of a key that does not count as deleted.</summary>
    private bool Receives(int participant, EntryStamp? held, EntryStamp newest)
    {
        // It has that entry already.
        if (!newest.Supersedes(held))
            return false;
        // A stale row is replaced on a stray too, or it could outlive the tombstone of its key.
        if (held is not null)
            return Participants[participant].Role is Role.Target or Role.Stray;
        // An old tombstone has no value to remove here, and the participant may just have collected it.
        if (IsOld(newest) && newest.IsTombstone)
            return false;
        return GetsMissingKeys(participant);
    }

    /// <summary>
    /// A cleanup loses no write: <see cref="EntryCopier"/> purges only after all receivers have stored the entry, and
    /// a purge names its version, so a row that was written since stays.
    /// </summary>
    private bool HandsOver(int participant) => Participants[participant].Role == Role.Cleanup;

    /// <summary>Whether the participant's row of a deleted key may go without leaving a tombstone.</summary>
    private bool MayForget(int participant)
    {
        if (!MayChange(participant))
            return false;
        // The row is a deleted value or its tombstone, and no exchange relies on an unsound copy's old rows.
        if (!_isSound[participant])
            return true;
        // The row is a tombstone. It keeps late writes of the value out until the copy's own watermark does.
        return Participants[participant].Summary.Mark.Settled >= Settled;
    }
}

/// <summary>What an exchange does about one key.</summary>
/// <param name="Holders">The participants that have <paramref name="Newest"/>.</param>
/// <param name="Receivers">The participants that get it.</param>
/// <param name="Purges">The rows to remove afterwards.</param>
internal sealed record KeyRepair(
    EntryStamp Newest, Participant[] Holders, Participant[] Receivers,
    (Participant Participant, Version Version)[] Purges)
{
    /// <summary>In bytes, among the entry that is copied and the rows that replicas load to replace or remove them.
    /// </summary>
    public int LargestValue { get; init; }
}
