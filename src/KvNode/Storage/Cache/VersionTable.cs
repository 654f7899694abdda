namespace KvNode.Storage.Cache;

/// <summary>
/// The versions of recently used values, in ten bytes a key. It knows a key only by a part of its hash, so it may give
/// the version of another key. That misleads nobody who only compares versions: each belongs to one key.
/// </summary>
/// <param name="size">In bytes.</param>
internal sealed class VersionTable(int size)
{
    /// <summary>Slots in which a key may be. A table that is two thirds full loses 1 % of its keys.</summary>
    private const int Ways = 16;

    private const int SetSize = Ways * (sizeof(ushort) + sizeof(ulong));

    /// <summary>A key's slot is the first of its set with its tag, so none of its former versions stays.</summary>
    private readonly ushort[] _tags = GC.AllocateArray<ushort>(Math.Max(1, size / SetSize) * Ways, pinned: true);

    private readonly ulong[] _versions = GC.AllocateArray<ulong>(Math.Max(1, size / SetSize) * Ways, pinned: true);

    private uint _evictions;

    /// <returns><see cref="Version.None"/> if the key is unknown.</returns>
    public Version Find(Key key) => SlotOf(key) is var slot and >= 0 ? new Version(_versions[slot]) : Version.None;

    public void Set(Key key, Version version)
    {
        var slot = SlotOf(key);
        if (slot < 0)
        {
            var free = _versions.AsSpan(SetOf(key), Ways).IndexOf(Version.None.Value);
            slot = SetOf(key) + (free >= 0 ? free : (int)(_evictions++ % Ways));
        }

        (_tags[slot], _versions[slot]) = (TagOf(key), version.Value);
    }

    public void Forget(Key key)
    {
        if (SlotOf(key) is var slot and >= 0)
            _versions[slot] = Version.None.Value;
    }

    /// <summary>Bits of the hash that choose neither the set nor the partition, and hardly the shard.</summary>
    private static ushort TagOf(Key key) => (ushort)(key.Hash >> 40);

    private int SetOf(Key key) => (int)((uint)key.Hash % (uint)(_tags.Length / Ways)) * Ways;

    private int SlotOf(Key key)
    {
        var set = SetOf(key);
        return _tags.AsSpan(set, Ways).IndexOf(TagOf(key)) is var way and >= 0 ? set + way : -1;
    }
}
