using Akka.Actor;
using KvNode.Hosting;
using KvNode.Settings;
using KvNode.Storage;

namespace KvNode.Takeover;

/// <summary>
/// Opens a node's entry table, with all that the release before has stored (commit 14a8683, format 2): that had 256
/// journals and a table of another kind.
/// </summary>
internal static class FormerData
{
    /// <param name="system">The node's own.</param>
    /// <exception cref="IOException">The old data is damaged, or there is no room for the new; it is as it was.
    /// </exception>
    public static async Task<IEntryTable> OpenTableAsync(
        ActorSystem system, INodeStorage storage, StorageSettings settings, TimeProvider time)
    {
        if (storage is FolderStorage { HasFormerFiles: true } old)
        {
            return await new FileTakeover(old.Folder, settings, time, system.Log)
                .RunAsync(storage.OpenTable, system.Settings.Config);
        }

        var table = storage.OpenTable();
        try
        {
            return table is IDirectTable
                ? table
                : await new TableTakeover(system, table, settings).RunAsync((storage as FolderStorage)?.Folder);
        }
        catch
        {
            table.Dispose();
            throw;
        }
    }
}
