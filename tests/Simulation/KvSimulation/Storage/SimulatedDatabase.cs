using KvNode.Storage;
using KvNode.Storage.Tables;
using KvSimulation.Faults;

namespace KvSimulation.Storage;

/// <summary>
/// The server behind a <see cref="SimulatedTable"/>, which may fail over under a running node. As with PostgreSQL, only
/// the product's <see cref="CommitSerials"/>, journal and history can tell that commits are missing.
/// </summary>
internal sealed class SimulatedDatabase
{
    private const string SerialFile = "table-serial";

    private static readonly TimeSpan MonitorDelay = TimeSpan.FromMilliseconds(300);

    private readonly Machine _machine;
    private readonly Tally _reached;
    private CommitSerials _serials = new();

    public SimulatedDatabase(Machine machine, Tally reached)
    {
        _machine = machine;
        _reached = reached;
        Flushes = new FlushDoubts(machine, this, reached);
        machine.Starting += () => _serials = new CommitSerials();
        Disk.Journal.Refusal = Refusal;
    }

    /// <summary>The files of a disk that belong to the database, and not to the data folder.</summary>
    public static IReadOnlyList<string> Files { get; } = ["journal", "entries", "table-history", SerialFile];

    public FlushDoubts Flushes { get; }

    public int Failovers { get; private set; }

    /// <summary>False while the journal has a commit that is not synced.</summary>
    public bool CanFailOver => _machine.IsUp && SimulatedStore.FileOf(Disk).Unsynced == 0;

    private SimulatedDisk Disk => _machine.Hardware.Disk;

    /// <exception cref="TableStoppedException">The node has noticed that commits are lost.</exception>
    public void Connect()
    {
        if (Refusal() is { } refusal)
            throw refusal;
    }

    /// <summary>Makes a commit that raises the serial.</summary>
    /// <param name="awaitAnswer">Throws if the node does not hear that the commit has landed.</param>
    public void Commit(Action? awaitAnswer = null)
    {
        Connect();
        var stored = new Serial(Disk);
        stored.Value = _serials.Issue(stored.Value);
        awaitAnswer?.Invoke();
        _serials.Confirm(stored.Value);
    }

    /// <summary>Promotes a standby that has only what the database had in this image.</summary>
    public void FailOver(DiskImage standby)
    {
        Failovers++;
        Flushes.Abort();
        Disk.RollBack(standby, Files);
        Disk.Journal.RefusesGaps = true;
        _machine.Hardware.World.After(MonitorDelay, EndNodeIfRefused, _machine.Hardware.Process);
    }

    /// <summary>Stands in for the <c>PostgresMonitor</c>, which ends even an idle node.</summary>
    private void EndNodeIfRefused()
    {
        if (Refusal() is not null)
            _machine.Hardware.World.After(TimeSpan.Zero, () => _machine.Kill(MonitorDelay));
    }

    private TableStoppedException? Refusal()
    {
        var wasKnown = _serials.Loss is not null;
        _serials.Check(new Serial(Disk).Value, _serials.Confirmed);
        if (_serials.Loss is not { } loss)
            return null;
        _reached.Add("failover: loss noticed by its serial", wasKnown ? 0 : 1);
        return new TableStoppedException($"{loss} {ExpectedErrors.Injected}");
    }

    private sealed class Serial(SimulatedDisk disk) : SimulatedValue<long>(disk, SerialFile);
}
