using KvMessages;
using KvNode.Backup;
using KvNode.Files;
using KvNode.Storage.Journals;
using KvNode.Tests.Backup;
using KvNode.Tests.Storage;
using KvNode.Tests.Storage.Damage;
using ReleasedStorage;

namespace KvNode.Tests.History;

[InGate]
public sealed class JournalChangeTests : BackupTest
{
    private const string Segments = "kv.storage.journal=segments";
    private const string Sqlite = "kv.storage.journal=sqlite";

    private string Killed => FolderOf("killed");

    public static TheoryData<string[], string> Obstacles => new()
    {
        { ["kv.storage={provider=postgres, postgres {connection-string=\"Host=a\", schema=kv}}"], "postgres" },
        { [$"kv.storage.provider={ConfigLayers.Quote(typeof(OwnStorage).AssemblyQualifiedName!)}"], "custom storage" },
        { ["akka.persistence.journal.plugin=akka.persistence.journal.inmem"], "akka.persistence.journal.plugin" },
        { ["akka.persistence.journal.sql.connection-string=\"Data Source=own.db\""], "sql.connection-string" },
    };

    [Theory]
    [InlineData(Sqlite, Segments, "segments")]
    [InlineData(Segments, Sqlite, "journal.db")]
    public async Task A_killed_node_changes_its_journal_and_then_keeps_it(string from, string to, string file)
    {
        await FillAndKill(from);

        await using (var changed = await Start(Killed, to))
        {
            using var client = ClientOf(changed);
            await Has(client, 0, 40, "first");
            await Put(client, 0, 10, "second");
        }

        await using var restarted = await Start(Killed);
        using var reader = ClientOf(restarted);
        await Has(reader, 0, 10, "second");
        await Has(reader, 10, 40, "first");
        string[] journals = ["segments", "journal.db"];
        Assert.Equal([file], journals.Where(name => Path.Exists(Path.Combine(Killed, name))));
    }

    [Theory]
    [InlineData(Sqlite, Segments)]
    [InlineData(Segments, Sqlite)]
    public async Task An_older_copy_is_neither_converted_nor_backed_up(string from, string to)
    {
        await FillAndKill(from);
        await using (var node = await Start(Data))
        {
            using var client = ClientOf(node);
            await Put(client, 0, 1, "second");
        }

        File.Copy(new FolderFiles(Data).History, new FolderFiles(Killed).History, overwrite: true);
        var format = FolderFormat.Read(Killed);

        var refusal = await Assert.ThrowsAnyAsync<IOException>(() => Start(Killed, to));

        Assert.Contains("is an older copy", refusal.Message);
        Assert.Equal(format, FolderFormat.Read(Killed));
        Assert.True(File.Exists(new FolderFiles(Killed).Reserve), "the next start has no space reserved");
        var backup = new BackupRun(Killed, Target, Samples.Settings, Progress());
        Assert.Contains("lacks writes", Assert.ThrowsAny<IOException>(() => backup.Take(default)).Message);
    }

    [Theory]
    [InlineData(0, 3)]
    [InlineData(7, 3)]
    [InlineData(7, 0)]
    public void Both_journals_keep_the_numbers_and_the_promises(long trimmed, int count)
    {
        var sqlite = new FolderJournal(new FolderFiles(Directory.CreateDirectory(Data).FullName), JournalKind.Sqlite);
        var events = Enumerable.Range((int)trimmed + 1, count)
            .Select(number => ((long)number, new EntryGroup([Entry.Promise(Key.Of("k"), new Version((ulong)number))])))
            .ToList();

        foreach (var files in new[] { sqlite, sqlite.Other })
        {
            files.Fill("journal-1", trimmed, events);

            using var found = files.Snapshot();
            Assert.Equal(trimmed + count, found.Highest("journal-1"));
            Assert.Equal(events.Select(Flat), found.Events("journal-1", after: 0).Select(Flat));
        }

        static (long, Entry) Flat((long Number, EntryGroup Group) one) => (one.Number, one.Group.Entries.Single());
    }

    [Theory]
    [MemberData(nameof(Obstacles))]
    public void Segments_are_refused_beside_another_store_or_journal(string[] settings, string named)
    {
        var refusal = Assert.Throws<SettingsException>(
            () => NodeSettings.Read(ConfigLayers.Load([], [Segments, .. settings])));

        Assert.Contains("kv.storage.journal = segments cannot be used with", refusal.Message);
        Assert.Contains(named, refusal.Message);
    }

    [Theory]
    [MemberData(nameof(Obstacles))]
    public async Task A_folder_that_has_segments_is_refused_beside_them_too(string[] settings, string named)
    {
        Directory.CreateDirectory(Data);
        new FolderFormat(FolderFormat.Plain, HasSegments: true).Write(new FolderFiles(Data).Format);

        var refusal = await Assert.ThrowsAnyAsync<IOException>(() => Start(Data, settings));

        Assert.Contains("has a journal of segments, which cannot be used with", refusal.Message);
        Assert.Contains(named, refusal.Message);
    }

    [Fact]
    public async Task Files_that_are_not_the_journals_stay_in_a_folder_of_its_name()
    {
        await FillAndKill(Segments);
        var foreign = Path.Combine(Killed, "segments", "customers.csv");
        await File.WriteAllTextAsync(foreign, "mine");

        await using var node = await Start(Killed, Sqlite);

        Assert.Equal([foreign], Directory.GetFiles(Path.Combine(Killed, "segments")));
    }

    [Fact]
    public async Task The_backup_of_segments_has_a_released_format_and_all_entries()
    {
        await using (var node = await Start(Data, Segments))
        {
            using var client = ClientOf(node);
            await Put(client, 0, 40, "first");
            Backup();
        }

        Restore();

        Assert.False(FolderFormat.Read(Target).HasSegments);
        await using var restored = await Start(Restored, Segments);
        using var reader = ClientOf(restored);
        await Has(reader, 0, 40, "first");
    }

    /// <summary>Leaves a copy of the running node's files in <see cref="Killed"/>.</summary>
    private async Task FillAndKill(string journal)
    {
        await using var node = await Start(Data, journal, "kv.peers.history-interval=1h");
        using var client = ClientOf(node);
        await Put(client, 0, 40, "first");
        new StoredFiles(Data).CopyTo(Killed);
    }
}
