using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Routines;

/// <summary>The operator's routines and mistakes: those steps of a plan that take more than one action.</summary>
internal sealed class Playbook
{
    private readonly Cluster _cluster;
    private readonly DiskReplacement _disks;
    private readonly WrongFolders _folders;
    private readonly Disasters _disasters;
    private readonly RingRestores _restores;
    private readonly ZoneLosses _zoneLosses;

    public Playbook(
        SimulationWorld world, Cluster cluster, Fleet fleet, DataLosses losses, MemberOptions options,
        ZoneOptions? zones)
    {
        _cluster = cluster;
        Runner = new RoutineRunner(world, Begin);
        Earlier = new EarlierRing(world, cluster);
        Copies = new CopiesChanges(cluster, fleet, options);
        Rollbacks = new Rollbacks(world, cluster, fleet, losses);
        _disks = new DiskReplacement(world, cluster, fleet, losses);
        _folders = new WrongFolders(cluster, fleet, losses, Earlier);
        _disasters = new Disasters(world, cluster, fleet, options);
        _restores = new RingRestores(world, cluster, fleet, losses, Rollbacks);
        Zones = zones is null ? null : new ZoneChanges(cluster, fleet, zones);
        _zoneLosses = new ZoneLosses(cluster, fleet, losses);
    }

    public RoutineRunner Runner { get; }

    public EarlierRing Earlier { get; }

    public CopiesChanges Copies { get; }

    public Rollbacks Rollbacks { get; }

    /// <summary>Null in a run without zones.</summary>
    public ZoneChanges? Zones { get; }

    /// <summary>Whether the running routine destroys writes, or puts a node on a folder that lacks them.</summary>
    public bool MayHideWrites => Runner.Running is { } step && MemberChange.KindOf(step)
        is FaultKinds.Folder or FaultKinds.Rollback or FaultKinds.Disaster or FaultKinds.Relocation;

    /// <summary>Whether a move or a single loss may begin beside the routine that runs.</summary>
    public bool Allows(MemberChange change) => Runner.Running switch
    {
        null or MemberStep.CopiesCommand or MemberStep.CopiesSetting => true,
        MemberStep.Rezone or MemberStep.CancelZones => true,
        MemberStep.ReplaceDisks => change.Kind == FaultKinds.Move,
        _ => false,
    };

    private IEnumerable<string>? Begin(MemberChange change, TimeSpan length)
    {
        var routine = change.Step switch
        {
            MemberStep.ReplaceDisks => _disks.Begin(change, length),
            MemberStep.EmptyAlone => _folders.BeginAlone(change, length),
            MemberStep.EarlierFolder => _folders.BeginEarlier(change, length),
            MemberStep.OtherFolder => _folders.BeginOther(change, length),
            MemberStep.RollBack => Rollbacks.Begin(change),
            MemberStep.Misconfigure => Copies.BeginMistake(change, length),
            MemberStep.CopiesCommand => Copies.BeginCommand(change),
            MemberStep.CopiesSetting => Copies.BeginSetting(change, length),
            MemberStep.LoseMajority => _disasters.BeginLoss(change, length),
            MemberStep.RestoreAll or MemberStep.Relocate => _restores.Begin(change, length),
            MemberStep.Rezone or MemberStep.CancelZones => Zones!.Begin(change, length),
            MemberStep.EmptyZone => Zones!.ArePending ? null : _zoneLosses.Begin(change, length),
            _ => throw new ArgumentException($"{change.Step} is no routine", nameof(change)),
        };
        if (routine is not null)
            _cluster.Reached.Add($"step: {change.Name}");
        return routine;
    }
}
