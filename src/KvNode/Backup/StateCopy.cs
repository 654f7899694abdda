using KvNode.Files;
using KvNode.History;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.Journals;
using KvNode.Storage.Rocks;
using KvNode.Storage.Sqlite;
using KvNode.Storage.Tables;

namespace KvNode.Backup;

/// <summary>
/// Builds a standalone state from the files of a running or stopped node. It opens the journal before the state. A node
/// acknowledges only journaled writes and trims only what its state has on disk, so the journal's snapshot and any
/// later state together hold every write acknowledged before the snapshot.
/// </summary>
internal sealed class StateCopy(FolderFiles source, string copy, StorageSettings settings, CopyProgress progress)
{
    /// <summary>Opening the state can fail when a running node deletes a file that it has just replaced.</summary>
    private const int Attempts = 10;

    private static readonly string[] JournalFiles = [FolderFiles.JournalName, $"{FolderFiles.JournalName}-wal"];

    public static RocksSettings SettingsOf(string folder, StorageSettings settings) =>
        new(folder, settings.MemtableSize, settings.PageCache, CheckBelow: 0, MustExist: false)
        {
            MaxOpenFiles = DescriptorBudget.BackupStateFiles,
        };

    /// <param name="scratch">For temporary files; the caller deletes it.</param>
    /// <exception cref="IOException">A file is damaged, or the copy cannot be written.</exception>
    /// <exception cref="OperationCanceledException">The copy is to end.</exception>
    public void Make(DirectoryInfo scratch)
    {
        // First, since a running node's history only ever records what its journal already has.
        var history = HistoryText.Read(new HistoryFile(source.History).Load());
        var files = FolderJournal.Of(source);
        using var journal =
            files.Kind == JournalKind.Sqlite ? new SqliteSnapshot(PrepareSqlite(scratch)) : files.Snapshot();
        if (FolderJournal.Of(source) != files)
            throw new IOException($"the node has just changed the journal of {source.Folder}. Repeat the backup");
        var (opened, links) = OpenState(scratch);
        using var frozen = links;
        using var state = opened;
        JournalOwner.CheckNames(files.Path, journal.Names(), state);
        using var made = RocksTable.Open(SettingsOf(copy, settings));
        var purged = Replay(journal, state, made);
        if (JournalOwner.LacksEvents(history, state, journal.Highest(state.Mark.Journal)))
        {
            throw new IOException(
                $"the data folder {source.Folder} lacks writes that its node has acknowledged: the journal or the "
                + "state was lost, or is an older copy. Put the original files back. To back up what is left, move the "
                + $"file '{FolderFiles.HistoryName}' aside, and put it back before you start the node");
        }

        // A running node's write-ahead log grows for as long as a reader is open.
        journal.Dispose();
        try
        {
            CopyRows(state, made, purged);
        }
        catch (TableDamagedException e) when (links.WasOvertaken)
        {
            throw new IOException(
                $"the node replaced a file of {source.State} before it was copied. Repeat the backup with "
                + $"'pbm kv backup' or, on Linux, with 'ulimit -n' well above the state's {links.Count} files. On "
                + "other systems, back up to the data folder's disk", e);
        }
    }

    /// <summary>
    /// Applies the events that the state lacks. Promises are left out: a restored node counts as one that has lost its
    /// data, and so its promises.
    /// </summary>
    /// <returns>The keys whose rows those events have removed.</returns>
    private HashSet<Key> Replay(IJournalSnapshot journal, RocksTable state, RocksTable made)
    {
        var check = new RecoveryCheck(state.Mark, state.Place);
        var purged = new HashSet<Key>();
        foreach (var (sequenceNr, group) in journal.Events(state.Mark.Journal, after: state.Mark.SequenceNr))
        {
            check.TryAdvance(sequenceNr);
            made.Apply([.. group.Entries.Where(entry => !entry.IsPromise)], sequenceNr);
            purged.UnionWith(group.Entries.Where(entry => entry.IsPurge).Select(entry => entry.Key));
            progress.Report("journal", sequenceNr, "events read");
        }

        // Throws if the state lacks events that were trimmed. A state that is ahead of the snapshot is fine.
        _ = check.IsWhole(journal.Highest(state.Mark.Journal));
        return purged;
    }

    /// <summary>
    /// Checks the write-ahead log of a killed node, because opening its journal would discard everything after any
    /// damage. A running node made this check when it started.
    /// </summary>
    /// <returns>The journal's path; that of a copy if the folder is read-only.</returns>
    private string PrepareSqlite(DirectoryInfo scratch)
    {
        using var writable = DataFolder.TryTake(source.Folder);
        using var readOnly = writable is null ? DataFolder.TryTakeReadOnly(source.Folder) : null;
        if ((writable ?? readOnly) is not null && settings.Fsync)
            WriteAheadLogCheck.Run(source.Journal);
        if (readOnly is null)
            return source.Journal;
        // SQLite creates files beside a database that no other process has open.
        foreach (var name in JournalFiles.Where(name => File.Exists(source.At(name))))
            Checksum.OfCopied(source.Folder, scratch.FullName, name, progress);
        return new FolderFiles(scratch.FullName).Journal;
    }

    /// <param name="purged">Keys whose rows the journal has removed since the state was flushed.</param>
    private void CopyRows(RocksTable state, RocksTable made, HashSet<Key> purged)
    {
        using var writer = made.OpenWriter();
        using var reader = state.OpenReader();
        using var rows = reader.Scan(RocksTable.FirstKey, to: null);
        var batches = new EntryBatches(writer, settings);
        for (var count = 1L; rows.Next() is { } entry; count++)
        {
            if (!purged.Contains(entry.Key))
                batches.Add(entry);
            progress.Report(FolderFiles.StateName, count, "entries copied");
        }

        batches.End();
        writer.Sync();
    }

    private (RocksTable State, FrozenState Links) OpenState(DirectoryInfo scratch)
    {
        for (var attempt = 1; ; attempt++)
        {
            var folder = Path.Combine(scratch.FullName, $"{attempt}");
            var links = new FrozenState(source.State, folder, DescriptorBudget.OfProcess.HeldFiles);
            try
            {
                return (RocksTable.OpenToRead(SettingsOf(source.State, settings) with { Frozen = links }), links);
            }
            catch (EntryTableException)
            {
                links.Dispose();
                // The next attempt sees the replacement files.
                if (attempt == Attempts)
                    throw;
            }
        }
    }
}
