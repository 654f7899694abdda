using KvHistory;
using KvHistory.Transactions;
using KvSimulation.Clients;
using KvSimulation.Plans;
using KvSimulation.Transactions;

namespace KvSimulation.Backups;

/// <summary>
/// A continuous backup, as docs/design/archive.md describes it. Each of its planned watches is a new process, which has
/// only the <see cref="Archive"/>. A point enters the history as a range and as a snapshot, and is judged as those are.
/// </summary>
/// <param name="keys">All keys of the run.</param>
internal sealed class Follower(
    SimulationWorld world, Cluster cluster, History history, PlannedWatch first, IReadOnlyList<string> keys) : IWatcher
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(300);

    private FollowerStream? _open;
    private WorldEvent? _retry;
    private long _leavesWith = long.MaxValue;
    private int _saves;

    public PlannedWatch Planned { get; private set; } = first;

    public Archive Archive { get; private set; } = new();

    public bool HasLeft => _open is null && _retry is null;

    public void Begin(PlannedWatch watch)
    {
        Leave();
        Planned = watch;
        if (!watch.Resumes || Archive.Snapshot is null)
            Reset();
        Connect();
        if (watch.For is { } length)
            world.After(length, Leave);
    }

    public void CatchUp()
    {
        _leavesWith = world.Ticks;
        Planned = Planned with { Pause = TimeSpan.Zero };
        if (HasLeft)
            Connect();
    }

    public void Reset() => Archive = new();

    /// <summary>Begins the save beside the stream, unless one has succeeded or is running.</summary>
    public void SaveIfDue()
    {
        var archive = Archive;
        if (archive.Snapshot is not null || archive.IsSaving)
            return;
        archive.IsSaving = true;
        var save = Planned.Backup! with { Node = Planned.Backup.Node + _saves++ };
        new OpenSave(world, cluster, save, entries =>
        {
            archive.IsSaving = false;
            if (entries is [RangeRead snapshot, ..])
                archive.Keep(snapshot);
        }).Begin();
    }

    /// <param name="openedBy">When the follower learned of the point's view, in ticks.</param>
    public void Record(RangeRead point, long openedBy)
    {
        history.Add(point);
        var generations = keys.Where(key => TransactionKeys.Contains(key) && point.IsInRange(key))
            .GroupBy(TransactionKeys.PrefixOf);
        foreach (var shared in generations)
            history.Add(CallProjections.CallOf(point, shared) with { Kind = CallKind.Snapshot, OpenedAt = openedBy });
        if (point.Start >= _leavesWith)
            Leave();
    }

    /// <summary>The connection has failed, so the follower tries another node.</summary>
    public void Reconnect()
    {
        Leave();
        Planned = Planned with { Node = Planned.Node + 1 };
        _retry = world.After(RetryAfter, Connect);
    }

    public override string ToString() => $"follower c{Planned.Client} of \"{Planned.Key}\"";

    private void Connect()
    {
        _retry = null;
        if (cluster.Choose(Planned, usesDefaults: true) is not { } machine)
        {
            Reconnect();
            return;
        }

        var request = machine.Listener.Routes.Read(Api.Watch(Planned, seen: null, Archive.Position));
        _open = new FollowerStream(world, cluster, machine, this, (WatchRequest)request);
        _open.Begin();
    }

    private void Leave()
    {
        _open?.Close();
        if (_retry is not null)
            world.Cancel(_retry);
        (_open, _retry) = (null, null);
    }
}
