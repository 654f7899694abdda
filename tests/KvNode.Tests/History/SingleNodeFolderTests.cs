using System.Net;
using KvNode.Tests.Storage.Damage;
using KvTesting.Platform;

namespace KvNode.Tests.History;

/// <summary>A node without peers, whose journal and state were both replaced while its other files stayed.</summary>
public sealed class SingleNodeFolderTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("kv-history-").FullName;

    private string Folder => Path.Combine(_root, "node");

    private string Copy => Path.Combine(_root, "copy");

    public void Dispose() => TestFiles.DeleteFolder(_root);

    [Theory]
    [InlineData("fsync")]
    [InlineData("async")]
    public async Task Older_data_is_refused_at_every_start_until_the_history_is_deleted(string durability)
    {
        var mode = $"kv.storage.durability={durability}";
        await Put("old", mode);
        new StoredFiles(Folder).CopyTo(Copy);
        await Put("new", mode);
        File.Copy(Path.Combine(Folder, "history"), Path.Combine(Copy, "history"), overwrite: true);

        for (var start = 0; start < 4; start++)
            await IsRefused(Copy, "is an older copy", mode);
        File.Delete(Path.Combine(Copy, "history"));

        await using var node = await PreparedFolders.Start(Copy, mode);
        using var client = PreparedFolders.ClientOf(node);
        Assert.Equal("old", await client.GetStringAsync("/v0/entity?id=k&timeout=30000"));
    }

    [Fact]
    public async Task A_folder_whose_journal_and_state_are_gone_is_not_taken_for_a_new_one()
    {
        await Put("value");
        Directory.Delete(Path.Combine(Folder, "state"), recursive: true);
        Array.ForEach(Directory.GetFiles(Folder, "journal.db*"), File.Delete);

        await IsRefused(Folder, "its entries were deleted or replaced");
    }

    [Fact]
    public async Task A_start_without_the_journal_leaves_its_log_so_that_the_file_can_be_put_back()
    {
        await using (var killed = await PreparedFolders.Start(Folder, "kv.peers.history-interval=1h"))
        {
            using var writer = PreparedFolders.ClientOf(killed);
            await PreparedFolders.PutAll(writer);
            new StoredFiles(Folder).CopyTo(Copy);
        }

        var (journal, aside) = (Path.Combine(Copy, "journal.db"), Path.Combine(_root, "aside"));
        File.Move(journal, aside);
        var refusal = await Assert.ThrowsAnyAsync<IOException>(() => PreparedFolders.Start(Copy));
        Assert.Contains("journal.db is missing", refusal.Message);
        File.Move(aside, journal);

        Assert.Equal(DamagedNode.NothingLost, await DamagedNode.Outcome(Copy, "journal.db"));
    }

    private static async Task IsRefused(string folder, string reason, params string[] more)
    {
        var refusal = await Assert.ThrowsAnyAsync<IOException>(() => PreparedFolders.Start(folder, more));
        Assert.Contains(reason, refusal.Message);
        Assert.Contains("move the file 'history'", refusal.Message);
    }

    private async Task Put(string value, params string[] more)
    {
        await using var node = await PreparedFolders.Start(Folder, ["kv.shutdown.flush-timeout=60s", .. more]);
        using var client = PreparedFolders.ClientOf(node);
        using var answer = await client.PutAsync("/v0/entity?id=k&timeout=30000", new StringContent(value));
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
    }
}
