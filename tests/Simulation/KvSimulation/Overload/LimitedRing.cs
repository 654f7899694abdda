using Akka.Actor;
using KvHistory;
using KvMessages.Peer;
using KvMessages.Replica;
using KvNode.Health;
using KvSimulation.Clients;
using KvSimulation.Plans;

namespace KvSimulation.Overload;

/// <summary>A ring on the hardware of an <see cref="OverloadPlan"/>, with the production settings.</summary>
internal sealed class LimitedRing(SimulationWorld world, OverloadPlan plan, TextWriter? log)
{
    private static readonly TimeSpan SlowSync = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LargestClockError = TimeSpan.FromSeconds(2);

    private static readonly string[] Settings =
    [
        "kv.cluster.enabled = off", $"kv.replication.default-from = {OverloadPlan.Copies}",
        "kv.storage.flush-after-events = 10000", "kv.storage.sweep-interval = 1h",
    ];

    private readonly SimulationRandom _clocks = world.Random("clock errors");

    private readonly Cluster _cluster =
        new(world, new RunOptions { Seed = plan.Seed, Nodes = plan.Nodes }, new History(), log);

    public HashRing Placement => _cluster.Founded;

    public IReadOnlyList<Connection> Start()
    {
        var (least, most) = world.Network.Conditions.Delay;
        var way = plan.RoundTrip / 2;
        world.Network.Conditions = new LinkConditions { Delay = (least + way, most + way) };
        foreach (var machine in _cluster.Machines)
            Start(machine);
        return world.RunUntil(() => _cluster.Machines.All(IsFounded), OverloadRun.Patience)
            ? [.. _cluster.Machines.Select(machine => new Connection(world, machine))]
            : throw new SimulationException("the ring has not started");

        static bool IsFounded(Machine machine) => machine.Node?.Replication.Ring.Copies is not null;
    }

    public void Stall()
    {
        foreach (var machine in _cluster.Machines)
            machine.Hardware.Disk.Occupy(plan.Stall);
    }

    /// <summary>Names the nodes that count as down now. Only the slow node may blame its disk.</summary>
    public IEnumerable<string> Alarms()
    {
        foreach (var machine in _cluster.Machines)
        {
            var node = machine.Node ?? throw new SimulationException($"n{machine.Number} has ended");
            if (!node.Status.IsReady && machine.Number != plan.SlowNode)
                yield return $"n{machine.Number} is not ready";
            var verdict = LocalVerdict.Of(node.Replication);
            foreach (var peer in _cluster.Machines.Where(peer => verdict.Has(peer.Address, NodeFaults.Unreachable)))
                yield return $"n{peer.Number} is called unreachable";
        }
    }

    /// <summary>Lists the clients' keys from all replicas, which also finds what only one has applied.</summary>
    public HashSet<Key> StoredKeys()
    {
        var (keys, next) = (new HashSet<Key>(), (Key?)null);
        do
        {
            var chunk = Ask(_cluster.Machines[0].Listener.Routes.Read(Api.AllKeys(next, OverloadRun.Patience / 2)));
            keys.UnionWith(chunk.Entries.Select(entry => entry.Key));
            while (!chunk.IsLast)
            {
                chunk = Ask(NextChunk.Instance, chunk.Stream);
                keys.UnionWith(chunk.Entries.Select(entry => entry.Key));
            }

            next = chunk.Next;
        }
        while (next is not null);

        return keys;
    }

    private RangeChunk Ask(object question, IActorRef? whom = null)
    {
        var reply = _cluster.Machines[0].Ask(question, whom);
        world.Await(reply, OverloadRun.Patience);
        return reply.Result as RangeChunk ?? throw new SimulationException($"the last listing fails: {reply.Result}");
    }

    private void Start(Machine machine)
    {
        var (disk, isSlow) = (machine.Hardware.Disk, machine.Number == plan.SlowNode);
        var slowness = isSlow ? 2 : 1;
        disk.SyncDelay = isSlow ? SlowSync : plan.Sync;
        disk.Throughput = new DiskThroughput(
            plan.BytesPerSecond / slowness, plan.PerEntry * slowness, group => ((EntryGroup)group).Entries.Count);
        if (plan.Kind == FloodKind.Reads)
            disk.Times = new DiskTimes { Read = (OverloadPlan.Lookup * slowness, OverloadPlan.Lookup * slowness) };
        machine.Hardware.Clock.Jump(_clocks.Between(-LargestClockError, LargestClockError));
        machine.Config = machine.Config with { Assignments = [.. Settings, .. plan.Set] };
        machine.Start();
        // Otherwise lookups would be free until a queue had formed by chance, and the flood would begin only then.
        machine.Hardware.Process.RestsWhenIdle = plan.Kind == FloodKind.Reads;
    }
}
