using KvNode.Files;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Storage.Rocks;
using KvNode.Storage.Sqlite;

namespace KvNode.Backup;

/// <summary>
/// Makes a state of its own of a node's files, whether the node runs or not. The journal is looked at before the
/// state: a node acknowledges what is in its journal, and trims it only up to what its state has on the disk. So the
/// journal as it was then, and the state at any later time, hold all that was acknowledged before.
/// </summary>
internal sealed class StateCopy(FolderFiles source, string copy, StorageSettings settings, CopyProgress progress)
{
    /// <summary>A node may remove a file that it has just replaced while this one opens the state.</summary>
    private const int Attempts = 10;

    /// <exception cref="IOException">A file is damaged, or the copy cannot be written.</exception>
    /// <exception cref="OperationCanceledException">The copy is to end.</exception>
    public void Make()
    {
        CheckLog();
        using var journal = new JournalReader(source.Journal);
        using var state = OpenState();
        using var made = RocksTable.Open(SettingsOf(copy));
        foreach (var (sequenceNr, group) in journal.Read(state.Mark, state.Place))
        {
            made.Apply(group.Entries, sequenceNr);
            progress.Report(FolderFiles.JournalName, sequenceNr, "events read");
        }

        // The log of a running node grows as long as somebody reads it.
        journal.Dispose();
        CopyRows(state, made);
    }

    /// <summary>
    /// Whoever opens the journal of a killed node cuts off what is behind damage in its log. A node that runs has
    /// looked for that when it started.
    /// </summary>
    private void CheckLog()
    {
        using var folder = DataFolder.TryTake(source.Folder);
        if (folder is not null && settings.Fsync)
            WriteAheadLogCheck.Run(source.Journal);
    }

    private void CopyRows(RocksTable state, RocksTable made)
    {
        using var writer = made.OpenWriter();
        using var reader = state.OpenReader();
        using var rows = reader.Scan(RocksTable.FirstKey, to: null);
        var batches = new EntryBatches(writer, settings);
        for (var count = 1L; rows.Next() is { } entry; count++)
        {
            batches.Add(entry);
            progress.Report(FolderFiles.StateName, count, "entries copied");
        }

        batches.End();
        writer.Sync();
    }

    private RocksTable OpenState()
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return RocksTable.OpenToRead(SettingsOf(source.State));
            }
            catch (EntryTableException) when (attempt < Attempts)
            {
                // The next one sees the files that are there instead.
            }
        }
    }

    private RocksSettings SettingsOf(string folder) =>
        new(folder, settings.MemtableSize, settings.PageCache, CheckBelow: 0);
}
