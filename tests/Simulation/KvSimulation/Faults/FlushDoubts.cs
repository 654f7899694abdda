using KvNode.Storage;
using KvSimulation.Storage;

namespace KvSimulation.Faults;

/// <summary>
/// What the fault <c>doubt</c> does to the flushes of a <see cref="SimulatedDatabase"/>. A transaction may time out and
/// commit later, while only its row locks keep it in order. A failover may lose a flush's end, and the trim after it.
/// </summary>
internal sealed class FlushDoubts
{
    private const double ShareTimedOut = 0.1;
    private const double ShareOfStandbys = 0.15;

    private static readonly TimeSpan LongestDelay = TimeSpan.FromMilliseconds(600);
    private static readonly TimeSpan LongestLag = TimeSpan.FromMilliseconds(30);

    private readonly Machine _machine;
    private readonly SimulatedDatabase _database;
    private readonly Tally _reached;
    private readonly SimulationRandom _chance;
    private readonly List<LateCommit> _late = [];

    public FlushDoubts(Machine machine, SimulatedDatabase database, Tally reached)
    {
        _machine = machine;
        _database = database;
        _reached = reached;
        _chance = machine.Hardware.World.Random($"flushes of {machine.Address}");
        // A start waits until the connections of the run before have ended.
        machine.Starting += Abort;
    }

    private SimulatedDisk Disk => _machine.Hardware.Disk;

    /// <summary>Runs one transaction of a flush.</summary>
    /// <param name="rows">The keys or partitions whose rows it locks.</param>
    /// <exception cref="EntryTableException">It has timed out.</exception>
    public void Write(IReadOnlyList<object> rows, Action<TableState> change)
    {
        foreach (var blocker in _late.FindAll(late => late.Rows.Intersect(rows).Any()))
            Land(blocker, "doubt: failed flush landed during its retry");
        DrawFailover();
        if (Draw(ShareTimedOut))
        {
            var late = new LateCommit(rows, change);
            _late.Add(late);
            Within(LongestDelay, () => Land(late, "doubt: failed flush landed later"));
            throw TimedOut();
        }

        SimulatedTable.FileOf(Disk).Write(change);
    }

    /// <summary>Makes the commit that ends a flush, whose rows are synced.</summary>
    /// <exception cref="EntryTableException">It has timed out.</exception>
    public void End()
    {
        _database.Commit(() =>
        {
            if (Draw(ShareTimedOut))
                throw TimedOut();
        });
        DrawFailover();
    }

    /// <summary>Rolls back the transactions that have yet to commit.</summary>
    public void Abort() => _late.Clear();

    private static EntryTableException TimedOut() => new($"the flush has timed out {ExpectedErrors.Injected}");

    private void Land(LateCommit late, string situation)
    {
        if (!_late.Remove(late))
            return;
        SimulatedTable.FileOf(Disk).Write(late.Change);
        _reached.Add(situation);
    }

    /// <summary>
    /// The standby may get nothing after this moment. It is promoted only if it lacks no event and no history, so that
    /// no data is lost and all guarantees must hold. <see cref="Routines.Rollbacks"/> loses events too.
    /// </summary>
    private void DrawFailover()
    {
        if (!Draw(ShareOfStandbys) || !_database.CanFailOver)
            return;
        SimulatedTable.FileOf(Disk).Sync();
        var standby = Disk.Image();
        var before = Position();
        Within(LongestLag, () =>
        {
            if (!Disk.Journal.IsInDoubt || !_database.CanFailOver || Position() != before)
                return;
            _database.FailOver(standby);
            _reached.Add("failover: after a flush");
        });
    }

    private (long Event, string? History, int Failovers) Position() => (
        SimulatedStore.FileOf(Disk).State.Highest($"journal-{SimulatedTable.Name}"),
        new SimulatedTableHistory(Disk).Value,
        _database.Failovers);

    private bool Draw(double share) => Disk.Journal.IsInDoubt && _machine.IsUp && _chance.Chance(share);

    private void Within(TimeSpan longest, Action action) =>
        _machine.Hardware.World.After(_chance.Between(TimeSpan.Zero, longest), action, _machine.Hardware.Process);

    private sealed record LateCommit(IReadOnlyList<object> Rows, Action<TableState> Change);
}
