using KvNode.Clock;
using KvNode.Storage;
using KvNode.Storage.Stores;
using KvSimulation.Plans;

namespace KvSimulation.Storage;

/// <summary>A value in a file of a simulated disk, which is always replaced as a whole and synced.</summary>
internal abstract class SimulatedValue<T>(SimulatedDisk disk, string name)
{
    private readonly SimulatedFile<Content> _file =
        disk.Open(name, static () => new Content(), static original => new Content { Value = original.Value });

    /// <summary>The content, past the disk's delays and faults.</summary>
    public T? Value
    {
        get => _file.State.Value;
        set
        {
            _file.Write(content => content.Value = value);
            _file.Sync();
        }
    }

    public T? Load()
    {
        disk.PerformNow(DiskOperation.Read);
        return _file.State.Value;
    }

    /// <summary>If a fault pauses the process at the cue before the save, the file stays as it is.</summary>
    public void Save(T value)
    {
        Cues.Pass(CodeSteps.Saving(GetType(), isDone: false));
        if (SimulatedProcess.Running is { IsStopped: true })
            throw new ProcessEndingException($"the process ends before this save {ExpectedErrors.Injected}");
        disk.PerformNow(DiskOperation.Write);
        _file.Write(content => content.Value = value);
        disk.PerformNow(DiskOperation.Sync);
        _file.Sync();
        Cues.Pass(CodeSteps.Saving(GetType(), isDone: true));
    }

    private sealed class Content
    {
        public T? Value { get; set; }
    }
}

/// <summary>The clock's ceiling.</summary>
internal sealed class SimulatedCeiling(SimulatedDisk disk)
    : SimulatedValue<(long Ceiling, ReachedTime? Reached)>(disk, "clock"), ICeilingStore, IReachedTimeStore
{
    public ReachedTime? Reached { get; set; }

    long ICeilingStore.Load()
    {
        (var ceiling, Reached) = Load();
        return ceiling;
    }

    void ICeilingStore.Save(long ceiling) => Save((ceiling, Reached));
}

/// <summary>How far a node's partitions are repaired.</summary>
internal sealed class SimulatedMarks(SimulatedDisk disk) : SimulatedValue<string>(disk, "repairs"), IMarkStore;

/// <summary>A node's ring.</summary>
internal sealed class SimulatedRing(SimulatedDisk disk) : SimulatedValue<string>(disk, "ring"), IRingStore;

/// <summary>What the clock has stamped before the node had heard another one.</summary>
internal sealed class SimulatedLone(SimulatedDisk disk) : SimulatedValue<string>(disk, "lone"), ILoneStore;

/// <summary>How far a node's data has come.</summary>
internal sealed class SimulatedHistory(SimulatedDisk disk) : SimulatedValue<string>(disk, "history"), ITextStore;

/// <summary>A node's part in the restore of its ring.</summary>
internal sealed class SimulatedRestore(SimulatedDisk disk) : SimulatedValue<string>(disk, "restore"), ITextStore;

/// <summary>The copy of the history that a buffered table has, as PostgreSQL does.</summary>
internal sealed class SimulatedTableHistory(SimulatedDisk disk)
    : SimulatedValue<string>(disk, "table-history"), ITableHistory
{
    public bool TryReplace(string? expected, string history)
    {
        if (Value != expected)
            return false;
        Save(history);
        return true;
    }
}
