using KvMessages;
using KvNode.Storage.Cache;

namespace KvNode.Tests.Replica.Stress;

/// <summary>Makes the entries of one key, whose latest ones all clients may send in any order. Thread-safe.</summary>
internal sealed class HotKey(KeyHistory history, Func<Version> nextVersion)
{
    private const int MaxRecent = 4;

    private static readonly byte[] Bytes = [.. Enumerable.Range(0, 2 * EntryCache.Largest).Select(i => (byte)i)];

    private readonly Lock _lock = new();
    private readonly List<Entry> _recent = [];

    public KeyHistory History => history;

    public Key Key => history.Key;

    public Version NextBallot() => nextVersion();

    /// <summary>A tombstone, a small value, or one so large that only its version is cached.</summary>
    public Entry Fresh(Random chance) => Add(chance.Next(8) switch
    {
        0 => Entry.Tombstone(Key, nextVersion()),
        1 => Entry.Put(Key, nextVersion(), Bytes.AsMemory(chance.Next(256), EntryCache.Largest)),
        _ => Entry.Put(Key, nextVersion(), Bytes.AsMemory(chance.Next(256), chance.Next(60))),
    });

    public Entry Lift(Entry basis, Version ballot) => Add(basis.Lift(ballot));

    public Entry Recent(Random chance)
    {
        lock (_lock)
            return _recent.Count == 0 ? Fresh(chance) : _recent[chance.Next(_recent.Count)];
    }

    private Entry Add(Entry entry)
    {
        history.Add(entry);
        lock (_lock)
        {
            _recent.Add(entry);
            if (_recent.Count > MaxRecent)
                _recent.RemoveAt(0);
        }

        return entry;
    }
}
