using KvNode.Logging;

namespace KvNode.Replica;

/// <summary>
/// Tracks the versions of a partition that reads may have seen on this replica: the most recent ones exactly, the
/// others by an upper bound. Keys may share a version, so whatever proves something is recorded for one key. Keys with
/// the same hash count as one.
/// <para>A version is <em>pending</em> from before the journal gets its entry, and <em>held</em> once the replica has
/// found the entry stored. A pending version may have been shown, but proves nothing. So no answer depends on whether
/// the state or the partition hears of a commit first.</para>
/// </summary>
/// <param name="bound">Any version up to this one may have been seen.</param>
public sealed class ShownVersions(Version bound)
{
    /// <summary>How many versions are remembered exactly.</summary>
    public const int Capacity = NodeLimits.DefaultShownVersions;

    /// <summary>Stands for the key in the methods that take none.</summary>
    private const ulong NoKey = 0;

    /// <summary>A ring buffer, allocated on first use.</summary>
    private Version[] _versions = [];

    /// <summary>The hash of each version's key.</summary>
    private ulong[] _keys = [];

    private bool[] _isPending = [];

    /// <summary>The tags of the lifted entries in <see cref="_versions"/>; null until there is one.</summary>
    private Version[]? _tags;

    private int _next;

    /// <inheritdoc cref="NodeLimits.ShownVersions"/>
    internal int Slots { get; init; } = Capacity;

    /// <summary>Whether the version is remembered from <see cref="Add(Version)"/>.</summary>
    public bool Has(Version version) => IsHeld(SlotOf(NoKey, version));

    /// <summary>False if no read of any key has seen the version here, not even as the tag of a lifted entry.</summary>
    public bool MayHave(Version version) => version <= bound
        || Array.IndexOf(_versions, version) >= 0 || (_tags is not null && Array.IndexOf(_tags, version) >= 0);

    /// <summary>Records that a read has seen the version, without saying of which key.</summary>
    public void Add(Version version) => Record(NoKey, version, Version.None, isHeld: true);

    /// <summary>Whether the key's version is among those remembered as stored and read here.</summary>
    internal bool Has(Key key, Version version) => IsHeld(SlotOf(key.Hash, version));

    /// <summary>Records that a read has seen the key's version. A pending version keeps its tag.</summary>
    internal void Add(Key key, Version version) => Record(key.Hash, version, Version.None, isHeld: true);

    /// <summary>Records that a read has seen the entry.</summary>
    internal void Add(Entry entry) => Record(entry.Key.Hash, entry.Version, TagOf(entry), isHeld: true);

    /// <summary>Records that the entry may become visible at any time.</summary>
    internal void AddPending(Entry entry) => Record(entry.Key.Hash, entry.Version, TagOf(entry), isHeld: false);

    /// <summary>Whether <see cref="VersionsOf"/> may be incomplete.</summary>
    internal bool MayHaveForgotten(Version tag) => tag <= bound || SlotsOf(tag).Any(slot => _isPending[slot]);

    /// <summary>The remembered versions under which the key's entry with this tag was seen.</summary>
    internal IReadOnlyList<Version> VersionsOf(Key key, Version tag) => tag == Version.None
        ? []
        : [.. SlotsOf(tag).Where(slot => _keys[slot] == key.Hash && IsHeld(slot)).Select(slot => _versions[slot])];

    private static Version TagOf(Entry entry) => entry.IsLifted ? entry.Tag : Version.None;

    private bool IsHeld(int slot) => slot >= 0 && !_isPending[slot];

    private int SlotOf(ulong key, Version version)
    {
        var slot = Array.IndexOf(_versions, version);
        while (slot >= 0 && _keys[slot] != key)
            slot = Array.IndexOf(_versions, version, slot + 1);
        return slot;
    }

    private IEnumerable<int> SlotsOf(Version tag) =>
        Enumerable.Range(0, _versions.Length).Where(slot => _versions[slot] == tag || _tags?[slot] == tag);

    private void Record(ulong key, Version version, Version tag, bool isHeld)
    {
        if (version <= bound)
            return;
        var slot = SlotOf(key, version);
        if (slot < 0)
            slot = TakeOldestSlot(key, version);
        if (isHeld)
            _isPending[slot] = false;
        if (tag != Version.None)
            (_tags ??= new Version[Slots])[slot] = tag;
    }

    /// <returns>The slot, in which the version is now pending.</returns>
    private int TakeOldestSlot(ulong key, Version version)
    {
        if (_versions.Length == 0)
        {
            _versions = new Version[Slots];
            _keys = new ulong[Slots];
            _isPending = new bool[Slots];
        }

        var slot = _next;
        _next = (_next + 1) % Slots;
        if (_versions[slot] > bound)
        {
            RarePaths.Note(RarePath.ShownVersionEvicted);
            bound = _versions[slot];
        }

        _versions[slot] = version;
        _keys[slot] = key;
        _isPending[slot] = true;
        _tags?[slot] = Version.None;
        return slot;
    }
}
