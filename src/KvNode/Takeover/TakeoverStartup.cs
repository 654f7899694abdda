using KvNode.Files;
using KvNode.Lifecycle;
using KvNode.Settings;
using KvNode.Storage;

namespace KvNode.Takeover;

/// <summary>
/// Opens a node's entry table, with all that the release before has stored (commit 14a8683, format 2): that had 256
/// journals and a table of another kind. Read <see cref="FileTakeover"/> next.
/// </summary>
internal static class TakeoverStartup
{
    /// <param name="folder">The node's data folder; null when a class of the user's own stores.</param>
    /// <param name="hasFormerFiles">Whether the entries are in that folder, in format 2.</param>
    /// <exception cref="IOException">The old data is damaged, or there is no room for the new; it is as it was.
    /// </exception>
    public static async Task<IEntryTable> OpenTableAsync(
        NodeContext node, StorageSettings settings, INodeStorage storage, DataFolder? folder, bool hasFormerFiles)
    {
        var system = node.System;
        if (folder is not null && hasFormerFiles)
        {
            return await new FileTakeover(folder, settings, node.Time, system.Log)
                .RunAsync(storage.OpenTable, system.Settings.Config);
        }

        var table = storage.OpenTable();
        try
        {
            return table is IDirectTable
                ? table
                : await new TableTakeover(system, table, settings).RunAsync(folder);
        }
        catch
        {
            table.Dispose();
            throw;
        }
    }
}
