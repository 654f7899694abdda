using KvNode.Transactions.Rules;

namespace KvSimulation.Invariants;

/// <summary>The intents and commits that any journal has held.</summary>
internal sealed class SlotLedger
{
    private readonly Dictionary<Intent, long> _intents = [];
    private readonly Dictionary<(Key Slot, Version Id), JournaledCommit> _byId = [];
    private readonly Dictionary<(Key Slot, Version Version), JournaledCommit> _byVersion = [];

    public IReadOnlyCollection<JournaledCommit> Commits => _byId.Values;

    /// <param name="commit">The one in the entry, if that is of a slot.</param>
    public void OnCommitted(Source source, Entry entry, Commit? commit)
    {
        if (entry.Intent is { } intent)
            _intents.TryAdd(intent, source.At);
        if (commit is null)
            return;
        var tags = commit.Entries.ToDictionary(written => written.Key, written => written.Value.Tag);
        _byId.TryAdd((entry.Key, commit.Id), new JournaledCommit(source, entry.Key, commit.Id, tags));
        _byVersion[(entry.Key, entry.Version)] = _byId[(entry.Key, commit.Id)];
    }

    /// <summary>When a journal first had the intent, in ticks.</summary>
    public long Since(Intent intent) => _intents.GetValueOrDefault(intent);

    /// <returns>Null if the slot is open under that version.</returns>
    public JournaledCommit? In(Key slot, Version version) => _byVersion.GetValueOrDefault((slot, version));

    /// <returns>Null if no journal has had a commit of that transaction.</returns>
    public JournaledCommit? Of(Key slot, Version id) => _byId.GetValueOrDefault((slot, id));
}

/// <param name="First">When a journal first had it.</param>
/// <param name="Tags">Of the entries that it writes.</param>
internal sealed record JournaledCommit(Source First, Key Slot, Version Id, IReadOnlyDictionary<Key, Version> Tags)
{
    public override string ToString() =>
        $"the commit {Id} in '{Slot}' at {new TimeSpan(First.At).TotalMilliseconds:F3} ms";
}
