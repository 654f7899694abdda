using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Replica;

/// <summary>
/// The committed promises of this node that no entry has closed yet, one for each key. They reach no table, so the
/// journal keeps their events. The journal writes here, and any thread may read.
/// </summary>
internal sealed class OpenPromises
{
    /// <summary>The <see cref="OpenPromise.SequenceNr"/> of a promise that the journal lacks.</summary>
    private const long NoEvent = long.MaxValue;

    private readonly Lock _lock = new();
    private readonly Dictionary<Key, OpenPromise> _open = [];
    private volatile int _count;

    /// <summary>Raised on the journal's thread when a promise is open and none was before.</summary>
    public event EventHandler? Opened;

    public int Count => _count;

    public IReadOnlyList<OpenPromise> All
    {
        get
        {
            lock (_lock)
                return [.. _open.Values];
        }
    }

    /// <summary>The promises that the journal has to repeat since <see cref="ForgetEvents"/>.</summary>
    public IReadOnlyList<Entry> Unjournaled =>
        [.. All.Where(open => open.SequenceNr == NoEvent).Select(open => Entry.Promise(open.Key, open.Ballot))];

    /// <summary>The key's open promise; null = it has none.</summary>
    public OpenPromise? Of(Key key)
    {
        if (_count == 0)
            return null;
        lock (_lock)
            return _open.GetValueOrDefault(key);
    }

    /// <summary>False once the promise is closed. A higher ballot that takes its place does not close it.</summary>
    public bool IsStillOpen(OpenPromise promise) => Of(promise.Key)?.Since == promise.Since;

    /// <summary>Applies an event: its entries to the state, and then its promises here.</summary>
    /// <exception cref="EntryTableException">The state has failed, and no promise has changed.</exception>
    public void Apply(IEntryState state, IReadOnlyList<Entry> entries, long sequenceNr)
    {
        var hasPromises = entries.Any(static entry => entry.IsPromise);
        state.Apply(hasPromises ? [.. entries.Where(static entry => !entry.IsPromise)] : entries, sequenceNr);
        if (hasPromises || _count > 0)
            Record(entries, sequenceNr);
    }

    /// <summary>Opens and closes promises by an event whose entries the state has.</summary>
    public void Record(IReadOnlyList<Entry> entries, long sequenceNr)
    {
        bool isFirst;
        lock (_lock)
        {
            foreach (var entry in entries)
                Record(entry, sequenceNr);
            isFirst = _count == 0 && _open.Count > 0;
            _count = _open.Count;
        }

        if (isFirst)
            Opened?.Invoke(this, EventArgs.Empty);
    }

    /// <summary>The journal was replaced, so the next start would find none of the promises.</summary>
    public void ForgetEvents()
    {
        lock (_lock)
        {
            foreach (var promise in _open.Values.ToList())
                _open[promise.Key] = promise with { SequenceNr = NoEvent };
        }
    }

    /// <summary>Forgets a promise on which no quorum counts any more, unless a newer one has taken its place.</summary>
    public void Drop(OpenPromise promise)
    {
        lock (_lock)
        {
            if (_open.GetValueOrDefault(promise.Key)?.Ballot == promise.Ballot)
                _open.Remove(promise.Key);
            _count = _open.Count;
        }
    }

    private void Record(Entry entry, long sequenceNr)
    {
        var open = _open.GetValueOrDefault(entry.Key);
        if (entry.IsPurge || entry.Version < open?.Ballot)
            return;
        if (entry.IsPromise)
            _open[entry.Key] = new OpenPromise(entry.Key, entry.Version, open?.Since ?? entry.Version, sequenceNr);
        else
            _open.Remove(entry.Key);
    }
}

/// <param name="Since">The first of the ballots that the key was promised to since it last had no open promise.</param>
/// <param name="SequenceNr">The last event of the journal that has the promise.</param>
internal sealed record OpenPromise(Key Key, Version Ballot, Version Since, long SequenceNr);
