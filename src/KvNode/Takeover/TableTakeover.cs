using Akka.Actor;
using Akka.Event;
using KvNode.Files;
using KvNode.Settings;
using KvNode.Storage;

namespace KvNode.Takeover;

/// <summary>
/// Where the entry table stays what it was, in PostgreSQL or a class of the user's own, only the journals have
/// changed. The table gets what only the old ones have, as from a last flush of the release before: until all of it is
/// there, that one can still go on.
/// </summary>
internal sealed class TableTakeover(ActorSystem system, IEntryTable table, StorageSettings settings)
{
    /// <param name="folder">The node's data folder; null when a class of the user's own stores.</param>
    /// <returns>The table, with everything.</returns>
    /// <exception cref="IOException">A journal is damaged, or the table takes nothing.</exception>
    public async Task<IEntryTable> RunAsync(DataFolder? folder)
    {
        var isOld = folder is null || folder.IsFormer || table.Marks.Count > 0;
        var taken = isOld && table.Marks.All(mark => mark.SequenceNr != FlushMark.TakenOver)
            ? await MoveAsync(folder is null)
            : table;
        if (folder?.IsFormer == true)
            folder.Renew();
        return taken;
    }

    /// <param name="isForeign">Whether the journals are where the configuration says: they are not opened
    /// twice.</param>
    private async Task<IEntryTable> MoveAsync(bool isForeign)
    {
        var journals = isForeign ? system : FormerSystem.Start(system.Settings.Config);
        try
        {
            using var writer = table.OpenWriter();
            var former = new FormerJournals(journals, table.Id, table.Place, table.Marks);
            var marks = await former.MoveAsync(writer, settings, trims: true);
            if (former.Entries == 0 && table.Marks.Count == 0)
                return table;
            writer.Mark(marks);
            writer.Sync();
            system.Log.Info(TakeoverEvents.JournalsTakenOver, table.Place, former.Entries);
            return new MarkedTable(table, marks);
        }
        finally
        {
            if (!isForeign)
                await journals.Terminate();
        }
    }
}
