using KvHistory;
using KvHistory.Watches;
using KvSimulation.Clients;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>A client that keeps a copy of a prefix, or of single keys, over many connections to any nodes.</summary>
internal sealed class Watcher(SimulationWorld world, Cluster cluster, History history, PlannedWatch first) : IWatcher
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(300);

    private readonly WatchCopy _copy = new();
    private OpenWatch? _open;
    private WorldEvent? _retry;
    private long _leavesWith = long.MaxValue;

    /// <summary>The latest time by which any node may have taken a value of the copy for expired.</summary>
    private long _latestClock;

    public PlannedWatch Planned { get; private set; } = first;

    /// <summary>Of the last <c>synced</c>, the node that sent it, and when.</summary>
    public (string Text, int Node, TimeSpan At)? Token { get; set; }

    public bool HasLeft => _open is null && _retry is null;

    public void Begin(PlannedWatch watch)
    {
        Leave();
        (Planned, Token) = (watch, watch.Resumes ? Token : null);
        Connect();
        if (watch.For is { } length)
            world.After(length, Leave);
    }

    public void CatchUp()
    {
        _leavesWith = world.Ticks;
        Planned = Planned with { Pause = TimeSpan.Zero, Wait = Planned.Wait is null ? null : TimeSpan.Zero };
        if (HasLeft)
            Connect();
    }

    public void Take(WatchNotice notice)
    {
        _latestClock = Math.Max(_latestClock, notice.Clocks.Latest);
        _copy.Apply(notice);
        history.Add(notice with { Clocks = notice.Clocks with { Latest = _latestClock } });
        if (notice.Kind is not (NoticeKind.Reset or NoticeKind.Change) && notice.Since >= _leavesWith)
            Leave();
    }

    /// <summary>The connection has ended. After a failure the client tries another node.</summary>
    public void Reconnect(bool hasFailed)
    {
        Leave();
        Planned = Planned with { Node = Planned.Node + (hasFailed ? 1 : 0) };
        _retry = world.After(hasFailed ? RetryAfter : Planned.Pause, Connect);
    }

    public override string ToString() => $"watcher c{Planned.Client} of \"{Planned.Key}\"";

    private void Connect()
    {
        _retry = null;
        if (cluster.Choose(Planned, usesDefaults: true) is not { } machine)
        {
            Reconnect(hasFailed: true);
            return;
        }

        var request = machine.Listener.Routes.Read(Api.Watch(Planned, _copy[Planned.Key]?.Version, Token?.Text));
        _open = new OpenWatch(world, cluster, machine, this, (WatchRequest)request);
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
