namespace KvNode.Replica.Partitions;

/// <summary>
/// The memory of a partition's replica, by which its <see cref="ReplicaRules"/> go: the entries and promises being
/// journaled, the versions that reads may have seen here, and the ballots that were promised. A coordinator may restamp
/// an entry only if enough replicas know that no read has seen it (<c>WriteQuorum</c>).
/// </summary>
/// <param name="highest">Any version up to this one may be stored, and may have been read or promised.</param>
internal sealed class ReplicaState(Version highest, NodeLimits? limits = null)
{
    private readonly JournalingEntries _journaling = new();

    /// <summary>Keys whose entry is being rewritten under a newer version. Reads of them must wait.</summary>
    private readonly HashSet<Key> _replacing = [];

    private readonly ShownVersions _shown = new(highest) { Slots = (limits ?? NodeLimits.Default).ShownVersions };
    private readonly PromisedBallots _ballots = new(highest, (limits ?? NodeLimits.Default).PromisedBallots);

    /// <summary>An upper bound on the versions that are stored or being journaled.</summary>
    public Version Highest { get; private set; } = highest;

    /// <summary>Whether requests for the key must wait until its replacement is journaled.</summary>
    public bool IsBeingReplaced(Key key) => _replacing.Count > 0 && _replacing.Contains(key);

    public bool IsJournaling(Key key) => _journaling.NewestOf(key) is not null;

    /// <summary>The key's highest version or ballot that is being journaled, or <see cref="Version.None"/>.</summary>
    public Version JournalingOf(Key key) => _journaling.NewestOf(key)?.Version ?? Version.None;

    /// <summary>Whether the entry is the partition's newest, so the stored one need not be looked up.</summary>
    public bool IsNewest(Entry incoming) => incoming.Version > Highest;

    /// <param name="incoming">The entry to write.</param>
    /// <param name="held">The committed entry of its key.</param>
    public WriteDecision Decide(Entry incoming, Entry? held)
    {
        if (!incoming.Supersedes(held))
            return incoming.Equals(held) || WasHeld(incoming) ? WriteDecision.AlreadyHeld : WriteDecision.Superseded;
        return _journaling.NewestOf(incoming.Key) is { } newest && !incoming.Supersedes(newest)
            ? WriteDecision.Wait
            : WriteDecision.Journal;
    }

    /// <summary>Decides whether an entry may replace its own former version, which no read may have seen.</summary>
    /// <param name="incoming">The entry under its new version.</param>
    /// <param name="replaced">Its former version.</param>
    /// <param name="held">The committed entry of its key.</param>
    public WriteDecision DecideReplace(Entry incoming, Version replaced, Entry? held)
    {
        if (incoming.Equals(held) || WasHeld(incoming))
            return WriteDecision.AlreadyHeld;
        if (held is not null && held.Version > replaced)
            return WriteDecision.Superseded;
        if (IsJournaling(incoming.Key))
            return WriteDecision.Wait;
        var isUnseen = !_shown.MayHave(replaced) && !MayHavePromisedAbove(incoming.Key, replaced);
        return isUnseen && incoming.Restamp(replaced).Equals(held) ? WriteDecision.Journal : WriteDecision.Superseded;
    }

    /// <summary>Records that a read has seen the key's version.</summary>
    public void Show(Key key, Version version) => _shown.Add(key, version);

    /// <summary>Records that a read or a ballot has seen the entry.</summary>
    public void Show(Entry entry) => _shown.Add(entry);

    /// <inheritdoc cref="ShownVersions.VersionsOf"/>
    public IReadOnlyList<Version> ShownAs(Key key, Version tag) => _shown.VersionsOf(key, tag);

    /// <summary>Whether <see cref="ShownAs"/> may be incomplete.</summary>
    public bool MayHaveForgotten(Version tag) => _shown.MayHaveForgotten(tag);

    /// <inheritdoc cref="PromisedBallots.MayBeAbove"/>
    public bool MayHavePromisedAbove(Key key, Version version) => _ballots.MayBeAbove(key, version);

    /// <summary>False if no read has seen this version here and none will, as a newer one is stored.</summary>
    /// <param name="version">The version of the refused write.</param>
    /// <param name="held">The stored entry that supersedes it.</param>
    public bool MayHaveShown(Version version, Entry held) => held.Version == version || _shown.MayHave(version);

    /// <summary>
    /// Records that the entry or promise is being journaled. No entry reaches the state another way, and the state may
    /// have it long before this partition hears of the commit, or after a refusal. So this records all that a later
    /// answer must not deny.
    /// </summary>
    /// <param name="isShown">Whether storing the entry counts as showing it, as with a write-back.</param>
    public void Begin(Entry entry, bool isShown)
    {
        _journaling.Add(entry);
        // A read may confirm a lifted entry by its version alone, which does not tell its tag.
        if (isShown || entry.IsLifted)
            _shown.AddPending(entry);
        if (entry.IsPromise)
            _ballots.Add(entry.Key, entry.Version);
        if (entry.Version > Highest)
            Highest = entry.Version;
    }

    /// <summary>Like <see cref="Begin"/>, and also blocks reads of the key until the write ends.</summary>
    public void BeginReplace(Entry entry)
    {
        Begin(entry, isShown: false);
        _replacing.Add(entry.Key);
    }

    /// <summary>Records that the entry was committed.</summary>
    public void End(Entry entry) => End(entry, isCommitted: true);

    /// <summary>Records that the journal has refused the entry, which may reach the state all the same.</summary>
    public void EndUnsure(Entry entry) => End(entry, isCommitted: false);

    private void End(Entry entry, bool isCommitted)
    {
        _journaling.Remove(entry, isCommitted);
        // No write of this key was in flight when the replacement began, so the replacement ends first.
        _replacing.Remove(entry.Key);
    }

    /// <summary>
    /// Whether the entry was stored and read before a newer one replaced it. That counts as an acknowledgement.
    /// </summary>
    private bool WasHeld(Entry entry) => _shown.Has(entry.Key, entry.Version);
}
