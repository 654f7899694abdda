using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Partitions;

namespace KvNode.Tests.Replica.Partitions;

/// <summary>
/// A replica's memory between a journal and a state that are played by hand. Every decision is compared with what is
/// held and on its way, and what the replica says of versions that no read has seen is held against the reads.
/// </summary>
internal sealed class ReplicaModel
{
    private const int Keys = 4;

    private readonly Dictionary<Key, Entry> _held = [];
    private readonly Queue<Entry> _journaling = [];

    /// <summary>What reads have seen.</summary>
    private readonly HashSet<(Key, Version)> _shown = [];

    /// <summary>What no read has seen, nor ever may, as the replica has said.</summary>
    private readonly HashSet<(Key, Version)> _clean = [];

    private ReplicaState _state = new(Version.None);

    /// <param name="action">What happens.</param>
    /// <param name="number">To whom, and with which version.</param>
    public void Do(int action, int number)
    {
        var key = Key.Of($"k{number % Keys}");
        switch (action)
        {
            case 0 or 1 or 2:
                Write(EntryOf(key, number / Keys));
                break;
            case 3 or 4:
                Commit();
                break;
            case 5 or 6:
                Read(key);
                break;
            case 7:
                Replace(key);
                break;
            case 8 when number % 3 == 0:
                Restart();
                break;
            case 9 when number % 3 == 0:
                Refuse();
                break;
        }
    }

    private static Entry EntryOf(Key key, int number)
    {
        var version = Version.Of(1 + number / 3 % 20, 0, 0);
        return (number % 3) switch
        {
            0 => Entry.Tombstone(key, version),
            1 => Entry.Put(key, version, new byte[1]),
            _ => Entry.Put(key, version, new byte[1], expiresAt: 100),
        };
    }

    private void Write(Entry entry)
    {
        if (_state.IsBeingReplaced(entry.Key))
            return;
        var held = _held.GetValueOrDefault(entry.Key);
        var newest = _journaling.Where(one => one.Key.Equals(entry.Key)).Aggregate(held, Entry.Merge);
        var decision = _state.Decide(entry, held);
        Assert.Equal(entry.Supersedes(newest), decision == WriteDecision.Journal);
        Assert.True(!_state.IsNewest(entry) || decision == WriteDecision.Journal);
        Assert.True(decision != WriteDecision.Superseded || !entry.Supersedes(held));
        if (decision == WriteDecision.Superseded && !_state.MayHaveShown(entry.Version, held!))
            DeclareClean(entry.Key, entry.Version);
        if (decision != WriteDecision.Journal)
            return;
        _state.Begin(entry, isShown: false);
        _journaling.Enqueue(entry);
    }

    private void Commit()
    {
        if (!_journaling.TryDequeue(out var entry))
            return;
        Assert.True(entry.Supersedes(_held.GetValueOrDefault(entry.Key)));
        _held[entry.Key] = entry;
        _state.End(entry);
    }

    /// <summary>The journal fails: nothing of what is on its way arrives.</summary>
    private void Refuse()
    {
        while (_journaling.TryDequeue(out var entry))
            _state.End(entry);
        Forgive();
    }

    /// <summary>The newest entry takes the place of itself, if nobody has seen it.</summary>
    private void Replace(Key key)
    {
        if (_state.IsBeingReplaced(key) || _held.GetValueOrDefault(key) is not { } held)
            return;
        var stamped = held.Restamp(new Version(held.Version.Value + 1));
        if (_state.DecideReplace(stamped, held.Version, held) != WriteDecision.Journal)
            return;
        DeclareClean(key, held.Version);
        _state.BeginReplace(stamped);
        _journaling.Enqueue(stamped);
    }

    private void DeclareClean(Key key, Version version)
    {
        Assert.DoesNotContain((key, version), _shown);
        _clean.Add((key, version));
    }

    private void Read(Key key)
    {
        if (_state.IsBeingReplaced(key) || _held.GetValueOrDefault(key) is not { } held)
            return;
        Assert.DoesNotContain((key, held.Version), _clean);
        _state.Show(key, held.Version);
        _shown.Add((key, held.Version));
    }

    /// <summary>Memory is gone, and what was not committed.</summary>
    private void Restart()
    {
        _journaling.Clear();
        _state = new ReplicaState(_held.Values.Select(entry => entry.Version).DefaultIfEmpty(Version.None).Max());
        Forgive();
    }

    /// <summary>A replacement that was lost has replaced nothing, and what was lost may be written anew.</summary>
    private void Forgive() => _clean.RemoveWhere(one => _held.GetValueOrDefault(one.Item1)?.Version == one.Item2);
}
