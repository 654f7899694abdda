using System.Text;
using KvHistory;
using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Running;

/// <summary>What clients had written before the cluster got this release.</summary>
internal static class Format2Writes
{
    private static readonly TimeSpan Before = TimeSpan.FromSeconds(1);

    /// <summary>Lets each replica begin with the keys that it has, and tells the history of them.</summary>
    public static void Store(
        SimulationWorld world, Cluster cluster, RunOptions options, IReadOnlyList<string> keys, History history)
    {
        var copies = options.Copies;
        var owners = options.Members is { } members ? members.DefaultFrom ?? options.Nodes : copies;
        var made = (world.Options.Epoch - Before).ToUnixTimeMilliseconds();
        var entries = new List<(Entry Entry, IReadOnlyList<int> Nodes)>();
        for (var i = 0; i < keys.Count; i++)
        {
            var version = Version.Of(made + i, 0, 0);
            var value = CounterPlanner.IsCounter(keys[i]) ? "0" : $"former-{i}";
            var nodes = cluster.ReplicasOf(keys[i], owners);
            entries.Add((Entry.Put(Key.Of(keys[i]), version, Encoding.ASCII.GetBytes(value)), nodes));
            history.Add(Prelude.PutOf(entries[^1].Entry, nodes[0], copies));
        }

        foreach (var machine in cluster.InUse)
        {
            var own = entries.Where(written => written.Nodes.Contains(machine.Number));
            Format2Release.Store(machine.Hardware.Disk, own.Select(written => written.Entry));
        }
    }
}
