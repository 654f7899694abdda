using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Faults;

/// <summary>Lets planned faults happen, and mends each when its time is over.</summary>
internal sealed class FaultInjector(SimulationWorld world, Cluster cluster, History history, RingOperator? members)
{
    private readonly List<PlannedFault> _active = [];
    private readonly Dictionary<PlannedFault, RollingRestart> _restarts = [];
    private readonly NetworkFaults _network = new(world, cluster);
    private readonly DiskFaults _disks = new(world, cluster);
    private readonly ClockFaults _clocks = new(world, cluster.Clocks);
    private readonly ActorFailures _actors = new(world, cluster);
    private readonly ZoneOutages _outages = new(world, cluster);
    private readonly Ambushes _ambushes = new(world, cluster, history);

    /// <summary>Lets them happen, each at its time from now on.</summary>
    public void Plan(IEnumerable<PlannedFault> faults)
    {
        foreach (var fault in faults)
            world.After(fault.At, () => Begin(fault));
    }

    /// <summary>Ends what still goes on, and sets the clocks right.</summary>
    public void MendAll()
    {
        _outages.End();
        foreach (var fault in _active.ToArray())
            End(fault);
        cluster.Clocks.Note();
        foreach (var machine in cluster.Machines)
        {
            machine.Hardware.Clock.Drift(0);
            machine.Clock.Jump(world.Options.Epoch + world.Now - machine.Hardware.Clock.Now);
            machine.StartUnlessRunning();
        }
    }

    private void Begin(PlannedFault planned)
    {
        if (planned.Fault is ZoneOutage outage)
        {
            _outages.Begin(outage, fault => Begin(planned with { Fault = fault }));
            return;
        }

        if (planned.Fault is Ambush ambush)
        {
            _ambushes.Begin(ambush, fault => Begin(planned with { Fault = fault }));
            return;
        }

        history.Add(new KvHistory.Fault(
            world.Ticks, $"{planned.Fault} for {planned.For.TotalMilliseconds.ToString("F3", null)} ms"));
        _active.Add(planned);
        cluster.Health.Note(planned);
        cluster.Errors.Add(planned);
        // A node that has just started cannot vouch for its clock while its only probes have taken this long.
        if (planned.Fault is Cut && planned.For > cluster.Machines[0].MaxDrift)
            cluster.Errors.Add(2121);
        cluster.Clocks.Note();
        Inject(planned);
        cluster.Clocks.Note();
        if (planned.Fault is Pause or Cut or BadLink or Congestion or SizeLimit)
            cluster.Clocks.NoteDelay(planned.For);
        Refresh();
        world.After(planned.For, () => End(planned));
    }

    private void Inject(PlannedFault planned)
    {
        switch (planned.Fault)
        {
            case Crash crash:
                cluster.Machines[crash.Node].Kill(planned.For);
                break;
            case PowerLoss power:
                foreach (var node in power.Nodes)
                    cluster.Machines[node].LosePower(planned.For);
                break;
            case ActorFailure failure:
                _actors.Begin(failure);
                break;
            case Stop stop:
                cluster.Machines[stop.Node].Stop(planned.For);
                break;
            case Rolling rolling:
                _restarts[planned] = new RollingRestart(cluster, rolling.DownFor);
                _restarts[planned].Begin();
                break;
            case RingChange change:
                cluster.Machines[change.Node].Change(new TurnTwice());
                break;
            case MemberChange change:
                members!.Begin(change, planned.For);
                break;
            case Pause pause:
                cluster.Machines[pause.Node].Hardware.Pause();
                cluster.Machines[pause.Node].Disk.Excuse(planned.For);
                break;
            default:
                InjectIntoClocks(planned);
                break;
        }
    }

    private void InjectIntoClocks(PlannedFault planned)
    {
        switch (planned.Fault)
        {
            case ClocksAhead ahead:
                _clocks.JumpAll(cluster.Machines, ahead.By);
                break;
            case ClockJump jump:
                _clocks.Jump(cluster.Machines[jump.Node], jump.By);
                break;
            case FarClock far when !IsActive<Pause>(_ => true):
                _clocks.SetFar(cluster.Machines, cluster.Machines[far.Node], far.By);
                break;
            case ClockDrift drift:
                _clocks.Drift(cluster.Machines[drift.Node], drift.PartsPerMillion, planned.For);
                break;
        }
    }

    private void End(PlannedFault planned)
    {
        if (!_active.Remove(planned))
            return;
        cluster.Clocks.Note();
        switch (planned.Fault)
        {
            case ActorFailure failure:
                _actors.End(failure);
                break;
            case Rolling:
                _restarts[planned].End();
                break;
            case Pause pause when !IsActive<Pause>(other => other.Node == pause.Node):
                cluster.Machines[pause.Node].Hardware.Resume();
                break;
            case ClocksAhead ahead:
                _clocks.JumpAll(cluster.Machines, -ahead.By);
                break;
            case FarClock far:
                _clocks.EndFar(cluster.Machines[far.Node]);
                break;
            case ClockDrift drift when !IsActive<ClockDrift>(other => other.Node == drift.Node):
                cluster.Machines[drift.Node].Hardware.Clock.Drift(0);
                break;
        }

        Refresh();
        history.Add(new Event(world.Ticks, $"over: {planned.Fault}"));
    }

    /// <summary>Links, disks and partitions are as bad as the hardware and all that goes on make them.</summary>
    public void Refresh()
    {
        _network.Set([.. _active.Select(planned => planned.Fault)]);
        _disks.Set([.. _active.Select(planned => planned.Fault)]);
        var lags = _active.Select(planned => planned.Fault).OfType<Lag>().ToLookup(lag => lag.Node, lag => lag.Longest);
        foreach (var machine in cluster.Machines)
            machine.Hardware.Attached<ReplicaDelays>()!.LongestLag = lags[machine.Number].DefaultIfEmpty().Max();
    }

    private bool IsActive<TFault>(Func<TFault, bool> condition) =>
        _active.Any(planned => planned.Fault is TFault fault && condition(fault));
}
