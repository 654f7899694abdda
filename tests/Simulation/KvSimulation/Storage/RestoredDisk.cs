using KvNode.Clock;
using KvNode.History;
using KvNode.Restore;

namespace KvSimulation.Storage;

/// <summary>What a restore, or the load of a snapshot, leaves on an empty disk. It has no ring and no marks.</summary>
internal sealed record RestoredDisk(
    Entry[] Entries, (long Ceiling, ReachedTime? Reached) Clock, Lineage Lineage, RestoredBackup Source)
{
    public void WriteTo(SimulatedDisk disk)
    {
        var state = SimulatedState.FileOf(disk);
        state.Write(flushed => flushed.Content = flushed.Content.With(Entries, 0));
        state.Sync();
        new SimulatedCeiling(disk).Value = Clock;
        new SimulatedHistory(disk).Value = FolderHistory.Restored(Lineage).ToString();
        new SimulatedRestore(disk).Value = new RestoreRecord(Source).ToString();
    }
}
