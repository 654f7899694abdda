using KvNode.Storage;

namespace KvNode.Tests.Storage.Segments;

/// <summary>
/// Uses a journal at random, as a node would, and keeps its own record of what the journal owes: each durable event,
/// as it was last written, and no event that was trimmed or given up.
/// </summary>
internal sealed class CrashScript(int seed, bool isSynced)
{
    private static readonly int[] Sizes = [0, 10, 10, 10, 3000, 4096, 9000, LogBench.FileSize + 100];

    private readonly Random _chance = new(seed);
    private readonly LogBench _bench = new(seed, isSynced);

    /// <summary>The values of the events from 1 on, with the last one that was attempted.</summary>
    private readonly List<byte[]> _written = [];

    private int _journal = 1;
    private long _durable;

    /// <summary>What a process that is killed keeps, unless the disk has failed.</summary>
    private long _acknowledged;

    private long _trimmed;
    private long _mayBeTrimmed;

    public FragileFolder Folder => _bench.Folder;

    private string Name => $"journal-{_journal}";

    public void Run(int calls)
    {
        for (var call = 0; call < calls; call++)
        {
            if (!Survives(Call))
                Recover();
        }

        CutPower();
        Recover();
    }

    private void Call()
    {
        switch (_chance.Next(20))
        {
            case < 12:
                Append();
                break;
            case < 15:
                Trim();
                break;
            case < 17:
                _bench.Log.Sync();
                _durable = _acknowledged;
                break;
            case 17:
                _bench.Restart();
                Check();
                break;
            case 18:
                Stop();
                break;
            default:
                // The state has given the journal up, as after a loss of its end.
                _journal++;
                _written.Clear();
                _durable = _acknowledged = _trimmed = _mayBeTrimmed = 0;
                break;
        }
    }

    private void Append()
    {
        var value = new byte[_chance.GetItems(Sizes, 1)[0]];
        _chance.NextBytes(value);
        _written.Add(value);
        _bench.Log.Append(Name, _written.Count, LogBench.GroupOf(value));
        _acknowledged = _written.Count;
        if (isSynced)
            _durable = _acknowledged;
    }

    private void Trim()
    {
        var upTo = Math.Max(_mayBeTrimmed, _written.Count - _chance.Next(4));
        _mayBeTrimmed = upTo;
        var steps = Folder.Steps;
        _bench.Log.Trim(Name, upTo);
        // Nothing was to be done if a failed trim has taken effect, but that one may still be undone.
        if (Folder.Steps > steps)
            _trimmed = upTo;
    }

    /// <summary>A stop does not say whether its last sync has failed.</summary>
    private void Stop()
    {
        _bench.Log.Dispose();
        _acknowledged = _durable;
        _bench.Restart();
        Check();
    }

    private void Recover()
    {
        while (!Survives(Check))
        {
            // The recovery has met a fault of its own.
        }
    }

    private bool Survives(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (PowerCutException)
        {
            CutPower();
        }
        catch (SyncFailedException) when (!isSynced)
        {
            Assert.Throws<SyncFailedException>(_bench.Log.Sync);
            _acknowledged = _durable;
            _bench.Restart();
        }
        catch (EntryTableException e) when (e.InnerException is { Message: "Input/output error" })
        {
            // A recovery syncs what an earlier process has left, and that sync may have lost it.
            _acknowledged = _durable;
            if (_chance.Next(3) == 0)
                _bench.Restart();
        }

        return false;
    }

    private void CutPower()
    {
        Folder.PowerOffAndOn();
        _acknowledged = _durable;
        _bench.Restart();
    }

    /// <summary>From then on, the journal owes all that it has replayed.</summary>
    private void Check()
    {
        var highest = _bench.Log.Highest(Name);
        var events = _bench.Replay(Name);
        _bench.Log.Sync();
        var trimmed = highest - events.Count;
        Assert.InRange(highest, _acknowledged, _written.Count);
        Assert.InRange(trimmed, _trimmed, _mayBeTrimmed);
        Assert.Equal(Enumerable.Range((int)trimmed + 1, events.Count), events.Select(one => (int)one.Number));
        Assert.All(events, one => Assert.True(_written[(int)one.Number - 1].SequenceEqual(one.Value)));
        _written.RemoveRange((int)highest, _written.Count - (int)highest);
        _durable = _acknowledged = highest;
        _mayBeTrimmed = Math.Min(_mayBeTrimmed, highest);
    }
}
