using KvHistory;
using KvHistory.Promises;
using KvHistory.Watches;
using KvSimulation.Faults;
using KvSimulation.Invariants;
using KvSimulation.Plans;
using KvSimulation.Verdicts;

namespace KvSimulation.Running;

/// <summary>Hands a run that has ended to the judges.</summary>
/// <param name="fleet">Null = the members are fixed.</param>
internal sealed class RunVerdict(
    SimulationWorld world, Cluster cluster, RunOptions options, History history, Fleet? fleet)
{
    /// <summary>How far clocks that drift may get beyond what they are set to.</summary>
    private static readonly TimeSpan Drift = TimeSpan.FromSeconds(1);

    /// <param name="replicas">One of each node, after the last reads.</param>
    /// <param name="disks">What the nodes held durably, at any times.</param>
    /// <param name="ownersOf">The nodes that a key belongs to.</param>
    public IReadOnlyList<string> Objections(
        IReadOnlyList<ReplicaSnapshot> replicas, IReadOnlyList<ReplicaSnapshot> disks,
        Func<string, IReadOnlyList<int>> ownersOf)
    {
        // All clocks are right again, but ring time has not returned from a jump of all of them.
        var first = cluster.Machines[0];
        var now = cluster.Clocks.HaveAllJumped ? first.Node!.Replication.Clock.Expiry.Now : first.Clock.Now;
        var transactions = new TransactionJudge(history, fleet?.Setbacks ?? []) { TornFrom = cluster.Tails.TornFrom };
        var operations = transactions.Operations(options.Copies);
        var byClient = operations.ToLookup(operation => operation.Client);
        var notices = history.Entries.OfType<WatchNotice>().ToList();
        var unsynced = cluster.Tails.ExcusesFor(operations);
        var judge = new Judge(
            [.. operations.Where(operation => operation.Client < options.AllClients)],
            [.. history.Entries.OfType<RangeRead>()],
            [.. byClient[LastRequests.ReaderOf(options)]],
            [.. replicas.Select(snapshot => snapshot.AsOf(now))],
            disks,
            ownersOf,
            new VersionBound(world.Options.Epoch, cluster.Machines[0].MaxDrift + Drift))
        {
            LastWrites = [.. byClient[LastRequests.WriterOf(options)]],
            Watched = new WatchReads(operations, options.Copies).Of(notices),
            Zones = [.. cluster.Zones.OfMembers().Select(zone => zone.Select(machine => machine.Number).ToList())],
            RowsGo = fleet is not null,
            LastLoss = fleet?.LastLoss ?? 0,
            Emptied = fleet?.Emptied,
            Loaded = cluster.Loaded,
            Setbacks = transactions.Setbacks,
            Unsynced = unsynced,
        };
        var configured = fleet?.LaterDefaults.Append(options.Members?.DefaultFrom ?? RingCopies.All).ToList();
        var quorums = new Quorums(configured);
        return
        [
            // First, since a decision without its evidence is the cause of whatever harm follows.
            .. Evidence.Objections(cluster, quorums, history, options.Copies),
            .. transactions.Objections(), .. judge.Objections(), .. WatchCopies.Objections(notices, replicas, unsynced),
            .. new QuorumChecker(cluster.Ledger, quorums, cluster.Reached)
                .OfRefusals(unsynced.Excuse(operations), since: fleet?.Setbacks.LastOrDefault()?.At ?? 0),
        ];
    }
}
