using System.Text;
using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Rocks;
using KvTesting.Platform;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>A folder with a state, whose files a test may damage while it is closed.</summary>
internal sealed class RocksFolder : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-state-").FullName;

    public string State => Path.Combine(_folder, "state");

    /// <summary>States that were set aside.</summary>
    public IReadOnlyList<string> SetAside => Directory.GetDirectories(_folder, "state.damaged-*");

    public RocksTable Open(long checkBelow = 0, long writeBuffer = 1 << 20) => RocksTable.Open(
        new RocksSettings(State, writeBuffer, BlockCache: 1 << 20, checkBelow, MustExist: false) { BlobSlack = 0 });

    /// <summary>Copies the files of the open state: what a kill would leave.</summary>
    public RocksFolder Killed()
    {
        while (true)
        {
            var copy = new RocksFolder();
            var files = Files();
            Directory.CreateDirectory(copy.State);
            try
            {
                files.ForEach(file => File.Copy(Path.Combine(State, file.Name), Path.Combine(copy.State, file.Name)));
                if (files.SequenceEqual(Files()))
                    return copy;
            }
            catch (FileNotFoundException)
            {
                // A compaction has replaced the file: begin again.
            }

            copy.Dispose();
        }

        // On Windows the lock cannot be read, and a listing may show an old length for an open file.
        List<(string Name, long Length)> Files() =>
        [
            .. Directory.GetFiles(State).Select(path => new FileInfo(path))
                .Where(file => file.Exists && file.Name != "LOCK").Select(file => (file.Name, file.Length)),
        ];
    }

    /// <summary>Writes rows in one file, each with its number at the start of its value.</summary>
    public void Fill(int rows, int valueSize = 100)
    {
        using var table = Open();
        table.Apply([.. Enumerable.Range(0, rows).Select(i => Row(i, valueSize))], table.Mark.SequenceNr + 1);
        table.Flush();
    }

    /// <summary>Applies an event to the closed state as a release without headers does.</summary>
    public void ApplyWithoutHeaders(params Entry[] entries)
    {
        using var database = new RocksDatabase(new RocksSettings(State, 1 << 20, 1 << 20, 0, MustExist: false));
        var meta = new RocksMeta(database);
        using var batch = new RocksBatch(database);
        foreach (var entry in entries)
        {
            RocksRow.Add(batch, entry);
            ExpiryIndex.Add(batch, entry);
        }

        meta.Add(batch, meta.Mark.SequenceNr + 1, entries.Max(entry => entry.Version));
        batch.Write();
    }

    public static string KeyOf(int row) => $"key{row:d6}";

    /// <summary>Half of the value is random: its block is compressed, and rows still fill most of a file.</summary>
    public static Entry Row(int row, int valueSize = 100)
    {
        var value = new byte[valueSize];
        new Random(row).NextBytes(value.AsSpan(0, valueSize / 2));
        BitConverter.TryWriteBytes(value, row);
        return Entry.Put(Key.Of(KeyOf(row)), Version.Of(row + 1, 0, 0), value);
    }

    /// <summary>The largest file of rows.</summary>
    public FileInfo Rows() => Largest(State, family: "default");

    /// <summary>The largest file of a column family. Each names its own in the property "...family.name".</summary>
    public static FileInfo Largest(string state, string family) => new DirectoryInfo(state).GetFiles("*.sst")
        .OrderByDescending(file => file.Length)
        .First(file => File.ReadAllText(file.FullName, Encoding.Latin1).Contains($"name{family}"));

    /// <summary>Flips a bit there.</summary>
    public static void Damage(FileInfo file, double place)
    {
        using var stream = file.Open(FileMode.Open, FileAccess.ReadWrite);
        stream.Position = (long)(place * file.Length);
        var octet = (byte)(stream.ReadByte() ^ 1);
        stream.Position--;
        stream.WriteByte(octet);
    }

    /// <summary>Flips a bit of a value that begins with 48 random bytes, which compression leaves alone.</summary>
    public void Damage(Entry entry)
    {
        var (file, at) = new DirectoryInfo(State).GetFiles()
            .Select(file => (file, At: File.ReadAllBytes(file.FullName).AsSpan().IndexOf(entry.Value.Span[8..40])))
            .Single(found => found.At >= 0);
        Damage(file, (at + 0.5) / file.Length);
    }

    /// <summary>False when it is an error; nothing and another value are wrong.</summary>
    public static bool IsFound(RocksTable table, Entry entry)
    {
        try
        {
            Assert.Equal(entry, table.Find(entry.Key));
            return true;
        }
        catch (EntryTableException)
        {
            return false;
        }
    }

    /// <summary>What a scan shows, and how often it meets damage.</summary>
    public static (List<Entry> Rows, int Damages) ReadAll(IEntryTable table)
    {
        using var reader = table.OpenReader();
        using var cursor = reader.Scan(RocksTable.FirstKey, null);
        var rows = new List<Entry>();
        var damages = 0;
        while (true)
        {
            try
            {
                if (cursor.Next() is not { } entry)
                    return (rows, damages);
                rows.Add(entry);
            }
            catch (EntryDamagedException)
            {
                damages++;
            }
        }
    }

    public void Dispose() => TestFiles.DeleteFolder(_folder);
}
