namespace KvNode.Replica.Journaling;

/// <summary>
/// Checks that the versions of a key rise in the log, without relying on the partitions' records. It remembers only
/// recently written keys, and forgets in doubt, so it may miss a bug but never refuses a correct write.
/// </summary>
internal sealed class WriteOrder
{
    /// <summary>About as many writes as a busy journal has under way.</summary>
    private const int Slots = 1024;

    private readonly (Key? Key, Version Version)[] _newest = new (Key?, Version)[Slots];

    /// <summary>Records the write as the key's newest, unless it would undo an earlier one.</summary>
    /// <param name="newer">If the result is false, the version of that earlier write.</param>
    public bool TryAppend(JournalWrite write, out Version newer)
    {
        var entry = write.Entry;
        ref var slot = ref SlotOf(entry.Key);
        newer = slot.Version;
        // A trim repeats old promises.
        if (entry.IsPromise)
            return true;
        if (entry.Version < slot.Version && entry.Key.Equals(slot.Key) && !write.MayReplaceDamage)
            return false;
        // Any version may follow a purge.
        slot = entry.IsPurge ? default : (entry.Key, entry.Version);
        return true;
    }

    /// <summary>A write of the key may not have reached the log, so a lower version may follow.</summary>
    public void Forget(Key key) => SlotOf(key) = default;

    private ref (Key? Key, Version Version) SlotOf(Key key) => ref _newest[(uint)key.Hash % Slots];
}
