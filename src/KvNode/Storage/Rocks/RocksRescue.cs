using System.Text;
using Akka.Event;
using KvMessages;
using KvMessages.Wire;
using KvNode.Files;
using KvNode.Storage.Scrub;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Makes a new state of all that can be read of a damaged one, which stays beside it under another name. The new one
/// knows where rows may be missing.
/// </summary>
internal static class RocksRescue
{
    /// <summary>In the folder of a state that takes no more writes.</summary>
    private const string NoteName = "damaged";

    private const int BatchSize = 1 << 20;

    /// <summary>Entries.</summary>
    private const int ReportEvery = 1_000_000;

    /// <summary>The next start is to do it.</summary>
    public static void Request(string folder, string reason)
    {
        try
        {
            DiskSync.Replace(Path.Combine(folder, NoteName), Encoding.UTF8.GetBytes(reason));
        }
        catch (IOException)
        {
            // A full disk: then the next node finds the damage itself, and ends once more.
        }
    }

    /// <summary>Does what was requested, or not finished.</summary>
    /// <exception cref="IOException">It cannot be done; all is as it was.</exception>
    public static void RunIfDue(RocksSettings settings)
    {
        var made = settings.Folder + ".new";
        if (!Directory.Exists(settings.Folder) && Directory.Exists(made))
            Directory.Move(made, settings.Folder);
        else if (File.Exists(Path.Combine(settings.Folder, NoteName)))
            Run(settings);
    }

    /// <exception cref="IOException">It cannot be done; all is as it was.</exception>
    public static void Run(RocksSettings settings)
    {
        var made = settings.Folder + ".new";
        Remove(made);
        try
        {
            using var source = new RocksDatabase(settings with { IsReadOnly = true });
            using var target = new RocksDatabase(settings with { Folder = made, IsExpected = false });
            Copy(source, target, settings.Log);
        }
        catch
        {
            // It may have filled the disk.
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
        using var batch = new WriteBatch();
        using (var rows = new RocksCursor(source, RocksTable.FirstKey, to: null, meta.Lost))
        {
            foreach (var entry in Readable(rows, lost))
            {
                if (copied++ % ReportEvery == 0)
                    log.Warning(StorageEvents.StateCopied, source.Place, copied - 1);
                batch.Put(entry.Key.Utf8.Span, EntryCodec.ToBytes(entry), target.Entries);
                ExpiryIndex.Add(batch, target.Expiry, entry);
                if (batch.AsSpan().Length < BatchSize)
                    continue;
                target.Write(batch);
                batch.Clear();
            }
        }

        meta.CopyTo(batch, target.Meta, lost);
        target.Write(batch);
        target.Flush();
    }

    /// <param name="rows">All of them.</param>
    /// <param name="lost">Gets the ranges between good rows that cannot be read.</param>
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
