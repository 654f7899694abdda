using KvHistory;
using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Routines;

/// <summary>Makes the ring's first backups, and lets them grow old. A load is too short for that.</summary>
internal static class OldBackups
{
    /// <summary>Writes keys, backs up all nodes, deletes the keys, and waits until no tombstone is left.</summary>
    public static void Make(Cluster cluster, DataLosses losses, Prelude prelude)
    {
        var keys = OldBackupPlanner.Keys;
        prelude.Await(
            () => cluster.InUse.All(machine => cluster.Rings.Of(machine) is { Identity: not 0 }),
            "the ring has got no identity");
        prelude.Perform(keys.Select(key => (OperationKind.Put, key)));
        losses.BackUpAll();
        prelude.Perform(keys.Select(key => (OperationKind.Delete, key)));
        prelude.Await(
            () => !cluster.InUse.SelectMany(cluster.CommittedOn).Any(row => keys.Contains(KeyNames.Of(row.Key))),
            "the first tombstones have not been collected");
    }
}
