using Akka.Actor;
using KvMessages.Repair;
using KvNode.Replica;
using KvNode.Storage;
using KvNode.Storage.State;
using KvNode.Storage.Trees;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks that each node's index describes exactly the rows on its disk. Repairs compare only indexes, so they would
/// never notice a difference.
/// </summary>
internal sealed class IndexChecker(SimulationWorld world, Cluster cluster)
{
    /// <summary>For a commit to reach the state, or for a build of the index to end.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private static readonly int[] Buckets = [.. Enumerable.Range(0, EntryStamp.Buckets)];

    public IReadOnlyList<string> Objections()
    {
        var end = world.Now + Patience;
        while (true)
        {
            string[] objections = [.. cluster.InRing.SelectMany(ObjectionsTo)];
            if (objections.Length == 0 || world.Now > end)
                return objections;
            world.RunFor(Patience / 50);
        }
    }

    private static IEntryIndex IndexOf(Machine machine)
    {
        var replicas = (ActorRefWithCell)((ExtendedActorSystem)machine.Node!.System).Guardian.GetChild([Replicas.Name]);
        return replicas.Underlying.Props.Arguments.OfType<LocalReplica>().Single().State.Index;
    }

    private static IEnumerable<string> Differences(IEntryIndex index, int partition, EntryStamp[] rows)
    {
        var digests = index.List(partition, Buckets, after: null, limit: int.MaxValue);
        foreach (var row in rows.Except(digests))
            yield return $"lacks the row {row}";
        foreach (var digest in digests.Except(rows))
            yield return $"has no row for {digest}";
        var leaves = new ulong[EntryStamp.Buckets];
        foreach (var row in rows)
            leaves[EntryStamp.BucketOf(row.Key)] ^= DigestRow.HashOf(row);
        var root = new TreeRoot(
            leaves.Aggregate((all, leaf) => all ^ leaf), rows.Length, rows.Count(row => row.IsTombstone),
            rows.Sum(row => row.Key.Utf8.Length + row.Size));
        if (index.Root(partition) != root || !index.Leaves(partition).SequenceEqual(leaves))
            yield return $"has a wrong tree of partition {partition}: {index.Root(partition)} for the rows' {root}";
    }

    private IEnumerable<string> ObjectionsTo(Machine machine)
    {
        var rows = new JournalFollower(machine.Hardware.Disk, cluster.HasBufferedTables, syncs: false).First.Values
            .Select(EntryStamp.Of).ToLookup(row => row.Key.Partition);
        cluster.Reached.Add("replica: index checked");
        return machine.Hardware.Process.Begin(Compare).Select(what => $"the index of n{machine.Number} {what}");

        string[] Compare()
        {
            try
            {
                var (index, partitions) = (IndexOf(machine), Enumerable.Range(0, Key.Partitions));
                return [.. partitions.SelectMany(partition => Differences(index, partition, [.. rows[partition]]))];
            }
            catch (EntryTableException e)
            {
                return [$"does not answer: {e.Message}"];
            }
        }
    }
}
