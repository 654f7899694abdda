using KvNode.Logging;

namespace KvNode.Replica;

/// <summary>
/// Tracks the versions of a partition that reads may have seen on this replica: the most recent ones exactly, the
/// others by an upper bound. Versions are unique in the cluster, so no keys are needed.
/// <para>A version is <em>pending</em> from before the journal gets its entry, and <em>held</em> once the replica has
/// found the entry stored. A pending version may have been shown, but proves nothing. So no answer depends on whether
/// the state or the partition hears of a commit first.</para>
/// </summary>
/// <param name="bound">Any version up to this one may have been seen.</param>
public sealed class ShownVersions(Version bound)
{
    /// <summary>How many versions are remembered exactly.</summary>
    public const int Capacity = NodeLimits.DefaultShownVersions;

    /// <summary>A ring buffer, allocated on first use.</summary>
    private Version[] _versions = [];

    private bool[] _isPending = [];

    /// <summary>The tags of the lifted entries in <see cref="_versions"/>; null until there is one.</summary>
    private Version[]? _tags;

    private int _next;

    /// <inheritdoc cref="NodeLimits.ShownVersions"/>
    internal int Slots { get; init; } = Capacity;

    /// <summary>Whether the version is among those remembered as stored and read here.</summary>
    public bool Has(Version version) => SlotOf(version) is var slot and >= 0 && !_isPending[slot];

    /// <summary>False if no read has seen the version here, not even as the tag of a lifted entry.</summary>
    public bool MayHave(Version version) =>
        version <= bound || SlotOf(version) >= 0 || (_tags is not null && Array.IndexOf(_tags, version) >= 0);

    /// <summary>Records that a read has seen the version. A pending version keeps its tag.</summary>
    public void Add(Version version) => Record(version, Version.None, isHeld: true);

    /// <summary>Records that a read has seen the entry.</summary>
    internal void Add(Entry entry) => Record(entry.Version, TagOf(entry), isHeld: true);

    /// <summary>Records that the entry may become visible at any time.</summary>
    internal void AddPending(Entry entry) => Record(entry.Version, TagOf(entry), isHeld: false);

    /// <summary>Whether <see cref="VersionsOf"/> may be incomplete.</summary>
    internal bool MayHaveForgotten(Version tag) => tag <= bound || SlotsOf(tag).Any(slot => _isPending[slot]);

    /// <summary>The remembered versions under which the entry with this tag was seen.</summary>
    internal IReadOnlyList<Version> VersionsOf(Version tag) => tag == Version.None
        ? []
        : [.. SlotsOf(tag).Where(slot => !_isPending[slot]).Select(slot => _versions[slot])];

    private static Version TagOf(Entry entry) => entry.IsLifted ? entry.Tag : Version.None;

    private int SlotOf(Version version) => Array.IndexOf(_versions, version);

    private IEnumerable<int> SlotsOf(Version tag) =>
        Enumerable.Range(0, _versions.Length).Where(slot => _versions[slot] == tag || _tags?[slot] == tag);

    private void Record(Version version, Version tag, bool isHeld)
    {
        if (version <= bound)
            return;
        var slot = SlotOf(version);
        if (slot < 0)
            slot = TakeOldestSlot(version);
        if (isHeld)
            _isPending[slot] = false;
        if (tag != Version.None)
            (_tags ??= new Version[Slots])[slot] = tag;
    }

    /// <returns>The slot, in which the version is now pending.</returns>
    private int TakeOldestSlot(Version version)
    {
        if (_versions.Length == 0)
        {
            _versions = new Version[Slots];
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
        _isPending[slot] = true;
        _tags?[slot] = Version.None;
        return slot;
    }
}
