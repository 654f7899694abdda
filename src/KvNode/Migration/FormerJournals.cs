using Akka.Actor;
using KvMessages;
using KvNode.Settings;
using KvNode.Storage;

namespace KvNode.Migration;

/// <summary>Copies into a table the entries that only the previous release's journals hold.</summary>
/// <param name="system">Has the plugins for these journals and their snapshots.</param>
/// <param name="table">The id of the table that the journals belong to.</param>
/// <param name="place">That table's location, for error messages.</param>
internal sealed class FormerJournals(ActorSystem system, string table, string place, IReadOnlyList<FlushMark> marks)
{
    /// <summary>How many entries were moved.</summary>
    public long Entries { get; private set; }

    /// <param name="target">Gets the entries.</param>
    /// <param name="trims">Whether the target is the journals' own table. If so, its marks advance and the journals are
    /// trimmed.</param>
    /// <returns>The marks to set once the table holds all entries.</returns>
    /// <exception cref="EntryTableException">A journal is damaged or belongs to another table, or the target has
    /// failed.</exception>
    public async Task<IReadOnlyList<FlushMark>> MoveAsync(IEntryWriter target, StorageSettings settings, bool trims)
    {
        var moved = new List<FlushMark>();
        for (var partition = 0; partition < Key.Partitions; partition++)
        {
            var mark = marks.FirstOrDefault(mark => mark.Partition == partition)
                ?? new FlushMark(partition, 0, Version.None);
            var read = new TaskCompletionSource<FormerEvents>(TaskCreationOptions.RunContinuationsAsynchronously);
            var journal = system.ActorOf(Props.Create(() => new FormerJournal(mark, table, place, read)));
            var events = await read.Task;
            if (events.Newest.Count > 0)
            {
                mark = Write(events, mark, target, settings);
                if (trims)
                    await TrimAsync(journal, mark, target);
            }

            Entries += events.Newest.Count;
            moved.Add(mark with { SequenceNr = FlushMark.TakenOver });
            system.Stop(journal);
        }

        return moved;
    }

    /// <returns>The partition's new mark.</returns>
    private static FlushMark Write(
        FormerEvents events, FlushMark mark, IEntryWriter target, StorageSettings settings)
    {
        var ceiling = new Version(Math.Max(mark.Ceiling.Value, events.Newest.Max(entry => entry.Version.Value)));
        // Raise the ceiling first, so that no row is ever newer than its partition's mark.
        target.Mark([mark with { Ceiling = ceiling }]);
        var batches = new EntryBatches(target, settings);
        foreach (var entry in events.Newest)
            batches.Add(entry);
        batches.End();
        return mark with { SequenceNr = events.Last, Ceiling = ceiling };
    }

    private static async Task TrimAsync(IActorRef journal, FlushMark mark, IEntryWriter target)
    {
        target.Mark([mark]);
        target.Sync();
        var trimmed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        journal.Tell(new FormerJournal.Trim(trimmed), ActorRefs.NoSender);
        await trimmed.Task;
    }
}
