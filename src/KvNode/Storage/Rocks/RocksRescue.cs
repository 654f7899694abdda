using System.Text;
using Akka.Event;
using KvMessages;
using KvNode.Files;
using KvNode.Storage.Scrub;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Copies everything readable from a damaged state into a new one, which records where rows may be missing. The damaged
/// state is kept under another name.
/// </summary>
internal static class RocksRescue
{
    /// <summary>The marker file that requests a rescue, in the folder of a state that refuses writes.</summary>
    private const string NoteName = "damaged";

    private const int BatchSize = 1 << 20;

    /// <summary>The number of entries between progress messages.</summary>
    private const int ReportEvery = 1_000_000;

    /// <summary>Requests a rescue at the next start.</summary>
    public static void Request(string folder, string reason)
    {
        try
        {
            DiskSync.Replace(Path.Combine(folder, NoteName), Encoding.UTF8.GetBytes(reason));
        }
        catch (IOException)
        {
            // The disk is full. After its restart, the node runs into the damage again and stops once more.
        }
    }

    /// <summary>Runs a requested rescue, or finishes an interrupted one.</summary>
    /// <exception cref="IOException">The rescue failed; the data is unchanged.</exception>
    public static void RunIfDue(RocksSettings settings)
    {
        var made = settings.Folder + ".new";
        if (!Directory.Exists(settings.Folder) && Directory.Exists(made))
            Directory.Move(made, settings.Folder);
        else if (File.Exists(Path.Combine(settings.Folder, NoteName)))
            Run(settings);
    }

    /// <exception cref="IOException">The rescue failed; the data is unchanged.</exception>
    public static void Run(RocksSettings settings)
    {
        var made = settings.Folder + ".new";
        Remove(made);
        try
        {
            using var source = new RocksDatabase(settings with { IsReadOnly = true });
            using var target = new RocksDatabase(settings with { Folder = made, MustExist = false });
            Copy(source, target, settings.Log);
        }
        catch
        {
            // The partial copy may have filled the disk.
            Remove(made);
            throw;
        }

        var number = 1;
        while (Directory.Exists($"{settings.Folder}.damaged-{number}"))
            number++;
        Directory.Move(settings.Folder, $"{settings.Folder}.damaged-{number}");
        Directory.Move(made, settings.Folder);
        DiskSync.SyncFolder(Path.GetDirectoryName(settings.Folder)!);
    }

    private static void Remove(string folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
    }

    private static void Copy(RocksDatabase source, RocksDatabase target, ILoggingAdapter log)
    {
        var copied = 0L;
        var meta = new RocksMeta(source);
        var lost = new List<DamagedRange>();
        using var batch = new RocksBatch(target);
        using (var rows = new RocksCursor(source, RocksTable.FirstKey, to: null, meta.Lost))
        {
            foreach (var entry in Readable(rows, lost))
            {
                if (copied++ % ReportEvery == 0)
                    log.Warning(StorageEvents.StateCopied, source.Place, copied - 1);
                RocksRow.Add(batch, entry);
                ExpiryIndex.Add(batch, entry);
                if (batch.Bytes >= BatchSize)
                    batch.Write();
            }
        }

        meta.CopyTo(batch, lost);
        batch.Write();
        target.Flush();
    }

    /// <param name="rows">A scan of the whole state.</param>
    /// <param name="lost">Receives the unreadable ranges, each bounded by good rows.</param>
    private static IEnumerable<Entry> Readable(IEntryCursor rows, List<DamagedRange> lost)
    {
        Key? last = null;
        var isBehindDamage = false;
        while (true)
        {
            Entry? entry;
            try
            {
                entry = rows.Next();
            }
            catch (EntryDamagedException)
            {
                isBehindDamage = true;
                continue;
            }

            if (isBehindDamage)
                lost.Add(new DamagedRange(last, entry?.Key));
            isBehindDamage = false;
            if (entry is null)
                yield break;
            last = entry.Key;
            yield return entry;
        }
    }
}
