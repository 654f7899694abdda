using KvMessages;

namespace KvNode.Replica;

/// <summary>
/// What a partition's replica has to remember beside the entries that are held: which are on their way to the journal
/// (only later writes are measured against these), and which versions a read may have got from here. A coordinator may
/// stamp an entry anew only when enough replicas know that no read has seen it
/// (<c>WriteQuorum</c>). It decides, nothing else: the actor around it looks up and writes.
/// </summary>
/// <param name="highest">No entry of the partition is newer. Nobody knows what was shown before.</param>
internal sealed class ReplicaState(Version highest)
{
    /// <summary>The newest entry of each key that is being journaled.</summary>
    private readonly Dictionary<Key, Entry> _journaling = [];

    /// <summary>
    /// Keys whose entry is being replaced by itself under a newer version: nobody may read them.
    /// </summary>
    private readonly HashSet<Key> _replacing = [];

    private readonly ShownVersions _shown = new(highest);

    /// <summary>Of all that is held or on its way.</summary>
    private Version _highest = highest;

    /// <summary>Whether a request has to wait until what is on its way to the journal has arrived there.</summary>
    public bool IsBeingReplaced(Key key) => _replacing.Count > 0 && _replacing.Contains(key);

    /// <summary>Whether an entry of this key is on its way to the journal.</summary>
    public bool IsJournaling(Key key) => _journaling.ContainsKey(key);

    /// <summary>Whether an entry is newer than everything: then nobody needs to look up what it replaces.</summary>
    public bool IsNewest(Entry incoming) => incoming.Version > _highest;

    /// <param name="incoming">What somebody wants to write.</param>
    /// <param name="held">The committed entry of its key.</param>
    public WriteDecision Decide(Entry incoming, Entry? held)
    {
        if (!incoming.Supersedes(held))
            return incoming.Equals(held) || WasHeld(incoming) ? WriteDecision.AlreadyHeld : WriteDecision.Superseded;
        return _journaling.TryGetValue(incoming.Key, out var newest) && !incoming.Supersedes(newest)
            ? WriteDecision.Wait
            : WriteDecision.Journal;
    }

    /// <summary>
    /// Whether an entry may take the place of the same one under its former version: nobody may have seen that.
    /// </summary>
    /// <param name="incoming">The entry under its new version.</param>
    /// <param name="replaced">Its former version.</param>
    /// <param name="held">The committed entry of its key.</param>
    public WriteDecision DecideReplace(Entry incoming, Version replaced, Entry? held)
    {
        if (incoming.Equals(held) || WasHeld(incoming))
            return WriteDecision.AlreadyHeld;
        if (held is not null && held.Version > replaced)
            return WriteDecision.Superseded;
        if (_journaling.ContainsKey(incoming.Key))
            return WriteDecision.Wait;
        return !_shown.MayHave(replaced) && incoming.Restamp(replaced).Equals(held)
            ? WriteDecision.Journal
            : WriteDecision.Superseded;
    }

    /// <summary>A read gets this entry.</summary>
    public void Show(Entry entry) => _shown.Add(entry.Version);

    /// <summary>False when no read has seen this version here, nor will: something newer is held.</summary>
    /// <param name="version">What was sent.</param>
    /// <param name="held">What stands against it.</param>
    public bool MayHaveShown(Version version, Entry held) => held.Version == version || _shown.MayHave(version);

    /// <summary>The entry is on its way to the journal.</summary>
    public void Begin(Entry entry)
    {
        _journaling[entry.Key] = entry;
        if (entry.Version > _highest)
            _highest = entry.Version;
    }

    /// <summary>As above; until it has arrived, nobody may read what it replaces.</summary>
    public void BeginReplace(Entry entry)
    {
        Begin(entry);
        _replacing.Add(entry.Key);
    }

    /// <summary>The entry is committed, or refused.</summary>
    public void End(Entry entry)
    {
        if (_journaling.TryGetValue(entry.Key, out var newest) && ReferenceEquals(newest, entry))
            _journaling.Remove(entry.Key);
        // Nothing of its key was on its way when the replacement began: it is the first to arrive.
        _replacing.Remove(entry.Key);
    }

    /// <summary>
    /// It was held, and shown, until something newer took its place: that is as good as an acknowledgement.
    /// </summary>
    private bool WasHeld(Entry entry) => _shown.Has(entry.Version);
}
