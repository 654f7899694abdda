using KvNode.Files;
using KvNode.Storage.Sqlite;

namespace KvNode.Tests.Backup;

/// <summary>What a node acknowledged before a backup began is there after a restore.</summary>
[InGate]
public sealed class RunningNodeTests : BackupTest
{
    private const int Keys = 400;

    [Fact]
    public async Task A_running_node_with_entries_in_state_and_journal_is_copied()
    {
        await using (var node = await Start(Data, "kv.storage.flush-after-events=150"))
        {
            using var client = ClientOf(node);
            await Put(client, 0, Keys, "first");
            var state = Path.Combine(Data, "state");
            await Eventually.Holds(() => Directory.GetFiles(state, "*.sst").Length > 3, "a flush");
            await Put(client, 0, 50, "second");

            Backup();
            await Put(client, 0, Keys, "late");
        }

        Restore();
        await using var restored = await Start(Restored);
        using var reader = ClientOf(restored);
        await Has(reader, 0, 50, "second");
        await Has(reader, 50, Keys, "first");
        await Put(reader, 0, Keys, "third");
        await Has(reader, 0, Keys, "third");
    }

    [Fact]
    public async Task Large_values_are_copied_from_their_blob_files_and_the_backup_has_their_format()
    {
        var value = new string('v', 40_000);
        await using (var node = await Start(Data, "kv.storage.flush-after-events=5"))
        {
            using var client = ClientOf(node);
            await Eventually.Holds(
                async () =>
                {
                    await Put(client, 0, 10, value);
                    return Directory.GetFiles(Path.Combine(Data, "state"), "*.blob").Length;
                },
                files => files > 1, "blob files are written", Eventually.Patience);

            Backup();
        }

        Restore();
        await using var restored = await Start(Restored);
        using var reader = ClientOf(restored);
        await Has(reader, 0, 10, value);
        Assert.Equal("5", FolderFormat.Read(Restored).ToString());
    }

    [Fact]
    public async Task A_node_that_does_not_run_is_copied()
    {
        await using (var node = await Start(Data))
        {
            using var client = ClientOf(node);
            await Put(client, 0, 20, "value");
        }

        var manifest = Backup();
        Restore();

        Assert.StartsWith("127.0.0.1:", manifest.Node);
        await using var restored = await Start(Restored);
        using var reader = ClientOf(restored);
        await Has(reader, 0, 20, "value");
    }

    [Fact]
    public async Task Events_that_are_flushed_and_trimmed_while_they_are_copied_do_no_harm()
    {
        await using (var node = await Start(Data, "kv.storage.flush-interval=100ms"))
        {
            using var client = ClientOf(node);
            await Put(client, 0, Keys, "first");
            var hasWritten = false;

            Backup(() =>
            {
                if (!hasWritten)
                    WriteAndTrim(client).GetAwaiter().GetResult();
                hasWritten = true;
                return false;
            });

            Assert.True(hasWritten);
        }

        Restore();
        await using var restored = await Start(Restored);
        using var reader = ClientOf(restored);
        for (var i = 0; i < Keys; i++)
            Assert.Contains(await reader.GetStringAsync($"/v0/entity?id=k{i}"), new[] { $"first {i}", $"second {i}" });
    }

    private async Task WriteAndTrim(HttpClient client)
    {
        await Put(client, 0, Keys / 2, "second");
        await Eventually.Holds(() => EventsLeft() == "0", "the journal is trimmed");
    }

    private string? EventsLeft()
    {
        using var journal = new SqliteFile(Path.Combine(Data, "journal.db"), 1 << 20);
        return journal.Text("SELECT count(*) FROM journal WHERE deleted = 0");
    }
}
