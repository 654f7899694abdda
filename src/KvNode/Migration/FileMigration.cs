using System.Globalization;
using Akka.Configuration;
using Akka.Event;
using KvNode.Files;
using KvNode.Storage;
using KvNode.Storage.Journals;
using KvNode.Storage.Tables;
using KvPlatform;

namespace KvNode.Migration;

/// <summary>
/// Migrates a format 2 data folder. It copies all rows of the entry table into the state, then the events that only the
/// journals hold. The old files stay untouched until everything is durable in the state; then the folder gets the new
/// format and they are deleted.
/// </summary>
internal sealed class FileMigration(
    DataFolder folder, StorageSettings settings, TimeProvider time, ILoggingAdapter log)
{
    private static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(5);

    private readonly FolderFiles _files = folder.Files;
    private long _reportedAt = time.GetTimestamp();

    /// <param name="open">Opens the state.</param>
    /// <param name="node">The configuration of the node's actor system.</param>
    /// <returns>The state, holding all of the old data.</returns>
    /// <exception cref="IOException">The old data is damaged, or the disk is full; the data is unchanged.</exception>
    public async Task<IEntryTable> RunAsync(Func<IEntryTable> open, Config node)
    {
        log.Info(MigrationEvents.MigrationStarted, folder.Path, Format2Files.SizeOf(_files));
        var state = await FillAsync(open, node);
        try
        {
            folder.Renew();
            Format2Files.Remove(_files);
            JournalFile.Prepare(_files.Journal, settings.Fsync);
            return state;
        }
        catch
        {
            state.Dispose();
            throw;
        }
    }

    private async Task<IEntryTable> FillAsync(Func<IEntryTable> open, Config node)
    {
        using var table = new Format2Table(_files.Entries, settings.CheckBelow);
        using var journal = Format2Files.OpenJournal(_files);
        var lastEvent = Format2Files.LastEvent(journal);
        var position = MigrationPosition.ResumeOrReset(_files, $"{table.Id} {table.Flushes} {lastEvent}");
        var space = new MigrationSpace(_files);
        space.Check();
        IEntryTable? state = null;
        try
        {
            state = open();
            using var writer = state.OpenWriter();
            CopyRows(table, writer, position);
            var events = lastEvent is null && table.Marks.All(checkpoint => checkpoint.SequenceNr == 0)
                ? 0
                : await CopyEventsAsync(table, writer, node);
            writer.Sync();
            log.Info(MigrationEvents.MigrationDone, table.Rows, events);
            return state;
        }
        catch (Exception e)
        {
            state?.Dispose();
            if (e is IOException)
                space.Check();
            throw;
        }
    }

    private void CopyRows(Format2Table table, IEntryWriter writer, MigrationPosition position)
    {
        var batches = new EntryBatches(writer, settings);
        var bytes = 0L;
        foreach (var (number, entry) in table.Read(position.Row))
        {
            batches.Add(entry);
            bytes += entry.Value.Length + entry.Key.Utf8.Length;
            if (bytes < settings.MemtableSize)
                continue;
            batches.End();
            writer.Sync();
            position.Save(number);
            bytes = 0;
            Report(number, table.Rows);
        }

        batches.End();
    }

    private async Task<long> CopyEventsAsync(Format2Table table, IEntryWriter writer, Config node)
    {
        var system = Format2System.Start(node, fence: null);
        try
        {
            var journals = new Format2Journals(system, table.Id, _files.Entries, table.Marks);
            await journals.MoveAsync(writer, settings, trims: false);
            return journals.Entries;
        }
        finally
        {
            await system.Terminate();
        }
    }

    private void Report(long row, long rows)
    {
        if (time.GetElapsedTime(_reportedAt) < ReportInterval)
            return;
        _reportedAt = time.GetTimestamp();
        log.Info(MigrationEvents.MigrationProgress, row, rows);
    }

    /// <summary>Checks that the disk has room for the new state next to the old files.</summary>
    private sealed class MigrationSpace(FolderFiles files)
    {
        /// <exception cref="IOException">There is not enough free space.</exception>
        public void Check()
        {
            var made = Directory.Exists(files.State)
                ? new DirectoryInfo(files.State).EnumerateFiles().Sum(file => file.Length)
                : 0;
            var needed = Format2Files.SizeOf(files) - made;
            var free = DiskSpace.Of(files.Folder).Free;
            if (free >= needed)
                return;
            throw new IOException(string.Create(
                CultureInfo.InvariantCulture,
                $"the data folder {files.Folder} was written by an older release, and migrating it temporarily needs "
                + $"{needed} bytes on disk, but {free} are free. Make room and restart the node; "
                + $"the data is unchanged"));
        }
    }
}
