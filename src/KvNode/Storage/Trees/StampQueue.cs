using KvMessages;
using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>A store's queue in memory. Every flush drains it, and a replay of the journal restores it.</summary>
internal sealed class StampQueue
{
    private readonly Lock _gate = new();
    private Dictionary<Key, EntryStamp> _filling = [];

    /// <summary>The part that is being folded, or whose fold has failed.</summary>
    private EntryStamp[] _taken = [];

    /// <inheritdoc cref="IStampStore.Enqueue"/>
    public void Enqueue(IReadOnlyList<Entry> entries)
    {
        lock (_gate)
        {
            foreach (var entry in entries)
                _filling[entry.Key] = StampRow.After(entry);
        }
    }

    /// <inheritdoc cref="IStampStore.Drain"/>
    public void Drain(Action<ArraySegment<EntryStamp>> fold)
    {
        FoldTaken(fold);
        lock (_gate)
        {
            if (_filling.Count > 0)
                (_taken, _filling) = ([.. _filling.Values], new Dictionary<Key, EntryStamp>(_filling.Count));
        }

        FoldTaken(fold);
    }

    private void FoldTaken(Action<ArraySegment<EntryStamp>> fold)
    {
        if (_taken.Length > 0)
            fold(_taken);
        _taken = [];
    }
}
