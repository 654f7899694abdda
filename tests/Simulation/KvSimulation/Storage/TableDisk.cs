using KvNode.Storage;

namespace KvSimulation.Storage;

/// <summary>A disk as entry tables have it: what fails there is a failure of the table.</summary>
internal sealed class TableDisk(SimulatedDisk disk)
{
    public const string Place = "the simulated disk";

    /// <exception cref="EntryTableException">It has failed.</exception>
    public void Perform(DiskOperation operation)
    {
        try
        {
            disk.PerformNow(operation);
        }
        catch (IOException e) when (operation == DiskOperation.Sync)
        {
            throw new SyncFailedException($"{Place}: {e.Message}");
        }
        catch (IOException e)
        {
            throw new EntryTableException($"{Place}: {e.Message}", e);
        }
    }
}
