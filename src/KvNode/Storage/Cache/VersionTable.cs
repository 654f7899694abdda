namespace KvNode.Storage.Cache;

/// <summary>
/// The versions of recently used values, in ten bytes a key. A part of the hash chooses a key's slot, so keys can share
/// one. Keys can also share a version, as all those of a snapshot do. So a slot holds its version masked with the key's
/// whole hash, and any other key finds an arbitrary number there, which is none of its versions.
/// </summary>
/// <param name="size">In bytes.</param>
internal sealed class VersionTable(int size)
{
    /// <summary>Slots in which a key may be. A table that is two thirds full loses 1 % of its keys.</summary>
    private const int Ways = 16;

    private const int SetSize = Ways * (sizeof(ushort) + sizeof(ulong));

    /// <summary>The content of a slot that no key uses.</summary>
    private const ulong Free = 0;

    /// <summary>Odd, so different hashes give different masks. It is 2^64 divided by the golden ratio.</summary>
    private const ulong Spread = 0x9E3779B97F4A7C15;

    /// <summary>A key's slot is the first of its set with its tag, so none of its former versions stays.</summary>
    private readonly ushort[] _tags = GC.AllocateArray<ushort>(Math.Max(1, size / SetSize) * Ways, pinned: true);

    private readonly ulong[] _versions = GC.AllocateArray<ulong>(Math.Max(1, size / SetSize) * Ways, pinned: true);

    private readonly int _firstSets = Math.Max(1, CacheGrowth.FirstSize(size) / SetSize);

    /// <summary>How many times the first sets are in use: a power of two.</summary>
    private int _parts = 1;

    private uint _evictions;

    /// <summary>
    /// No result is higher. Two nodes may find the same arbitrary number, and a replica that confirms it records it as
    /// shown. A number from the future would then make all later writes look shown.
    /// </summary>
    private Version _highest;

    /// <summary>The bytes that may have been touched: see <see cref="CacheGrowth"/>.</summary>
    public int BytesInUse => _parts * _firstSets * SetSize;

    /// <returns><see cref="Version.None"/> if the key is unknown.</returns>
    public Version Find(Key key)
    {
        var slot = SlotOf(key);
        if (slot < 0 || _versions[slot] == Free)
            return Version.None;
        var version = new Version(_versions[slot] ^ MaskOf(key));
        return version <= _highest ? version : Version.None;
    }

    public void Set(Key key, Version version)
    {
        var slot = SlotOf(key);
        if (slot < 0)
        {
            var free = FreeWayOf(key);
            if (free < 0 && TryGrow())
                free = FreeWayOf(key);
            slot = SetOf(key) + (free >= 0 ? free : (int)(_evictions++ % Ways));
        }

        _tags[slot] = TagOf(key);
        _versions[slot] = version.Value ^ MaskOf(key);
        if (version > _highest)
            _highest = version;
    }

    public void Forget(Key key)
    {
        if (SlotOf(key) is var slot and >= 0)
            _versions[slot] = Free;
    }

    /// <summary>Keys in one slot agree in many bits of their hashes, which the product spreads.</summary>
    private static ulong MaskOf(Key key) => key.Hash * Spread;

    /// <summary>Bits of the hash that choose no partition, no set within a part, and hardly the shard.</summary>
    private static ushort TagOf(Key key) => (ushort)(key.Hash >> 40);

    /// <summary>The tag chooses the part, since it is all that <see cref="TryGrow"/> knows of a key.</summary>
    private int SetOf(Key key) =>
        ((TagOf(key) & (_parts - 1)) * _firstSets + (int)((uint)key.Hash % (uint)_firstSets)) * Ways;

    private int FreeWayOf(Key key) => _versions.AsSpan(SetOf(key), Ways).IndexOf(Free);

    /// <summary>Splits each set in two. Both keep all tags in place, so no key's slot is hidden by another.</summary>
    private bool TryGrow()
    {
        var used = _parts * _firstSets * Ways;
        if (2 * used > _tags.Length)
            return false;
        Array.Copy(_tags, 0, _tags, used, used);
        Array.Copy(_versions, 0, _versions, used, used);
        for (var slot = 0; slot < used; slot++)
        {
            var stays = (_tags[slot] & _parts) == 0;
            _versions[stays ? used + slot : slot] = Free;
        }

        _parts *= 2;
        return true;
    }

    private int SlotOf(Key key)
    {
        var set = SetOf(key);
        return _tags.AsSpan(set, Ways).IndexOf(TagOf(key)) is var way and >= 0 ? set + way : -1;
    }
}
