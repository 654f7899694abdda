using KvNode.Clock;
using KvNode.Files;
using KvNode.Settings;
using KvNode.Storage.Rocks;

namespace KvNode.Backup;

/// <summary>
/// Makes a data folder of a backup. The folder's format comes last: without it no node starts on the folder, so a
/// restore that was interrupted is never taken for a whole one.
/// </summary>
internal sealed class RestoreRun(
    string backup, string dataFolder, StorageSettings settings, ClockSettings clock, CopyProgress progress)
{
    /// <summary>Either restores everything or leaves nothing of it.</summary>
    /// <exception cref="IOException">The backup is not complete or damaged, or the data folder cannot be written or
    /// holds data.</exception>
    /// <exception cref="OperationCanceledException">The copy is to end.</exception>
    public BackupManifest Restore(DateTimeOffset now)
    {
        var manifest = BackupManifest.Read(backup);
        CheckSizes(manifest);
        _ = DataFolder.FormatOf(backup);
        using var folder = DataFolder.OpenEmpty(dataFolder);
        try
        {
            foreach (var file in manifest.Files.SkipLast(1))
                Copy(file);
            BeginJournal(folder.Files.State);
            RaiseCeiling(folder.ClockFile, now);
            DiskSync.SyncFolder(dataFolder);
            Finish(manifest.Files[^1]);
            return manifest;
        }
        catch
        {
            // The format comes last: what is left by a crash in here is not taken for a data folder.
            FolderContent.Remove(dataFolder, DataFolder.NoData);
            throw;
        }
    }

    /// <summary>Before anything is copied: an unfinished transfer is the likeliest damage.</summary>
    private void CheckSizes(BackupManifest manifest)
    {
        foreach (var file in manifest.Files)
        {
            var found = new FileInfo(Path.Combine(backup, file.Name));
            if (!found.Exists || found.Length != file.Size)
            {
                throw new IOException(
                    $"the backup {backup} is damaged: {file.Name} "
                    + (found.Exists ? $"has {found.Length} bytes, it had {file.Size}" : "is missing"));
            }
        }
    }

    private void Copy(BackupFile file)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(dataFolder, file.Name))!);
        Compare(file, Checksum.OfCopied(backup, dataFolder, file.Name, progress));
    }

    /// <summary>With a file that is there as a whole, or not at all.</summary>
    private void Finish(BackupFile format)
    {
        Compare(format, Checksum.Of(backup, format.Name, progress));
        DiskSync.Replace(Path.Combine(dataFolder, format.Name), File.ReadAllBytes(Path.Combine(backup, format.Name)));
    }

    private void Compare(BackupFile file, BackupFile copied)
    {
        if (copied != file)
        {
            throw new IOException(
                $"the backup {backup} is damaged: the checksum of {file.Name} is {copied.Sha256}, it was "
                + $"{file.Sha256}");
        }
    }

    /// <summary>The state's journal stayed where it was. A backup of an older release has no state yet.</summary>
    private void BeginJournal(string state)
    {
        if (!Directory.Exists(state))
            return;
        using var table = RocksTable.Open(
            new RocksSettings(state, settings.MemtableSize, settings.PageCache, CheckBelow: 0));
        table.BeginJournal();
        DiskSync.SyncFolder(state);
    }

    /// <summary>
    /// The node may have served after the backup began, and none of the versions that it handed out then may be handed
    /// out again. The copied ceiling does not know them. But no replica took any that was further ahead of its clock
    /// than the drift; so if no clock is set back between the node's end and this, all are below now and the drift.
    /// </summary>
    private void RaiseCeiling(string path, DateTimeOffset now)
    {
        using var ceiling = new CeilingFile(path);
        ceiling.Save(Math.Max(ceiling.Load(), (now + clock.MaxDrift).ToUnixTimeMilliseconds()));
    }
}
