using KvHistory;
using KvNode.Backup;
using KvNode.History;
using KvNode.Hosting;
using KvNode.Restore;
using KvSimulation.Plans;
using KvSimulation.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvSimulation.Routines;

/// <summary>
/// Founds the ring from a snapshot, as docs/operate/backup.md describes. Where a majority can serve every key, one
/// founder often comes late, and may be at fault. The others must serve throughout.
/// </summary>
internal sealed class SnapshotFounding(
    SimulationWorld world, Cluster cluster, RunOptions options, History history, Prelude prelude)
{
    private const int SnapshotRefused = 2726;
    private const int RequestsOfRound = 6;

    private static readonly TimeSpan Age = TimeSpan.FromSeconds(20);

    private readonly SimulationRandom _chance = new(options.Seed, "founders");

    /// <summary>
    /// Not with watchers: an expiring value of 1970 may leave no tombstone, so a gap in the logs rightly resets them.
    /// </summary>
    private readonly bool _allowsLowerTokens =
        !options.HasWatches && new SimulationRandom(options.Seed, "lower tokens").Chance(0.4);

    private enum Latecomer
    {
        SameSnapshot,
        NoSnapshot,
        OtherSnapshot,
        ClockAhead,
    }

    /// <summary>Call it before the machines have run. It ends when all founders have their shares.</summary>
    public void Run(IReadOnlyList<string> keys)
    {
        var snapshot = new SimulatedSnapshot("saved", world.Options.Epoch - Age, keys);
        var version = VersionOf(snapshot);
        cluster.Loaded = version.Value;
        cluster.Reached.Add("founding: from a snapshot");
        foreach (var (key, value, expiresAt) in snapshot.Read())
            history.Add(Prelude.PutOf(Entry.Put(Key.Of(key), version, value, expiresAt), node: 0, options.Copies));
        var late = options is { Nodes: >= 3, Copies: >= 3 } && _chance.Chance(0.75)
            ? cluster.Machines[_chance.Next(options.Nodes)]
            : null;
        foreach (var machine in cluster.InUse.Where(machine => machine != late))
            Start(machine, snapshot);
        if (late is not null)
            AddLate(late, snapshot);
        prelude.Await(() => cluster.AllUp && cluster.InUse.All(HasItsShare), "the founders have not merged");
    }

    private void AddLate(Machine late, SimulatedSnapshot snapshot)
    {
        var kind = (Latecomer)_chance.Next(Enum.GetValues<Latecomer>().Length);
        var isAtFault = kind is Latecomer.OtherSnapshot or Latecomer.ClockAhead;
        Machine[] others = [.. cluster.InUse.Where(machine => machine != late)];
        AwaitReady(others);
        Serve(others, snapshot, rounds: 1);
        cluster.Reached.Add($"founding: late founder, {kind}");
        history.Add(new Event(world.Ticks, $"operator: starts the late founder n{late.Number}, {kind}"));
        if (isAtFault)
            cluster.Errors.Add(SnapshotRefused);
        if (kind == Latecomer.NoSnapshot)
            late.Start();
        else if (kind == Latecomer.OtherSnapshot)
            Start(late, snapshot with { Id = "newer", LastWrite = snapshot.LastWrite + (Age / 2) });
        else
            Start(late, snapshot, clockError: isAtFault ? 2 * SimulatedSnapshot.TimeToLive : TimeSpan.Zero);
        Serve(others, snapshot, rounds: isAtFault ? 6 : 2);
        if (!isAtFault)
            return;
        if (_chance.Chance(0.5))
        {
            others[_chance.Next(others.Length)].Kill(TimeSpan.Zero);
            AwaitReady(others);
            Serve(others, snapshot, rounds: 2);
        }

        history.Add(new Event(world.Ticks, $"operator: empties n{late.Number}"));
        late.Erase();
        Start(late, snapshot);
    }

    private void AwaitReady(Machine[] majority)
    {
        prelude.Await(
            () => majority.All(machine => machine.Node?.Status.IsReady == true), "a majority of founders is not ready");
        world.RunFor(options.Latencies.Recovery);
    }

    /// <summary>The late founder gets requests too. It may refuse them, but its answers must be right.</summary>
    private void Serve(Machine[] majority, SimulatedSnapshot snapshot, int rounds)
    {
        string[] keys = [.. snapshot.Keys.Where(key => key.StartsWith("cold", StringComparison.Ordinal))];
        for (var round = 0; round < rounds; round++)
        {
            var drawn = keys.OrderBy(_ => _chance.NextDouble()).Take(RequestsOfRound);
            var failure = prelude.Perform(drawn.Select(key => (DrawKind(), key)))
                .FirstOrDefault(one => !one.IsAcknowledged && majority.Contains(cluster.Machines[one.Node]));
            if (failure is not null)
                throw new SimulationException($"the majority of the founders does not serve: {failure}");
            world.RunFor(options.Latencies.Recovery / 4);
        }
    }

    private OperationKind DrawKind() => _chance.Next(4) switch
    {
        0 => OperationKind.Put,
        1 => OperationKind.Delete,
        _ => OperationKind.Get,
    };

    /// <summary>As <c>akka-kv run --restore</c> on an empty disk.</summary>
    /// <param name="clockError">Lasts only as long as the load.</param>
    private void Start(Machine machine, SimulatedSnapshot snapshot, TimeSpan clockError = default)
    {
        var found = cluster.Members.Select(member => member.Node!.Replication.Ring.State).FirstOrDefault();
        var configured = RingState.Of(machine.Config.Ring);
        if (SnapshotRules.Choose(configured, machine.Address, found, joinsAnyRing: false) == LoadChoice.Load)
            Load(machine, snapshot, machine.Hardware.Clock.Now + clockError);
        machine.Start();
    }

    private void Load(Machine machine, SimulatedSnapshot snapshot, DateTimeOffset now)
    {
        var settings = machine.Config.Of(machine.Hardware);
        var progress = new CopyProgress(NullLogger.Instance, machine.Hardware.TimeProvider, isStopped: () => false);
        var plan = SnapshotStart.PlanOf(settings, VersionOf(snapshot), now);
        var load = new SnapshotLoad(snapshot, plan, settings.Storage, progress);
        Entry[] entries = [.. load.OwnEntries()];
        var loaded = load.AsBackup();
        var origin = new Lineage(loaded.Ring, loaded.Time) { IsSnapshot = true };
        new RestoredDisk(entries, (loaded.Time + 1, null), origin, loaded).WriteTo(machine.Hardware.Disk);
    }

    private Version VersionOf(SimulatedSnapshot snapshot) => _allowsLowerTokens
        ? SnapshotRules.LowVersionOf(snapshot.Id)
        : SnapshotRules.VersionOf(snapshot.LastWrite.ToUnixTimeMilliseconds());

    private bool HasItsShare(Machine machine) =>
        RestoreRecord.Read(new SimulatedRestore(machine.Hardware.Disk).Value) is not { IsMerged: false }
        && cluster.Rings.IsWhole(machine) && cluster.Rings.HasShed(machine);
}
