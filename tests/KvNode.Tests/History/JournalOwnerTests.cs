using KvNode.Tests.Storage.Damage;
using KvTesting.Platform;

namespace KvNode.Tests.History;

/// <summary>A journal and a state that do not belong together, or of which one is missing or older.</summary>
[InGate]
public sealed class JournalOwnerTests : IDisposable
{
    private const string Async = "kv.storage.durability=async";

    private readonly string _root = Directory.CreateTempSubdirectory("kv-owner-").FullName;

    private string Folder => Path.Combine(_root, "node");

    private string Other => Path.Combine(_root, "other");

    public void Dispose() => TestFiles.DeleteFolder(_root);

    [Theory]
    [InlineData("state", "state is missing", "kv.storage.durability=fsync")]
    [InlineData("state", "state is missing", Async)]
    [InlineData("journal.db", "journal.db is missing", "kv.storage.durability=fsync")]
    [InlineData("journal.db", "journal.db is missing", Async)]
    public async Task A_missing_journal_is_refused_whatever_the_durability(string name, string message, string mode)
    {
        await Fill(Folder);
        Remove(Folder, name);

        await IsRefused(message, mode);
        // As when a service manager restarts the node.
        await IsRefused(message, mode);
    }

    [Theory]
    [InlineData("state")]
    [InlineData("journal.db")]
    public async Task The_journal_of_another_node_is_refused(string name)
    {
        await Fill(Folder);
        await Fill(Other);
        Exchange(name);

        await IsRefused("is not the journal of", Async);
    }

    [Fact]
    public async Task An_older_state_is_refused()
    {
        await Fill(Folder);
        new StoredFiles(Folder).CopyTo(Other);
        await Fill(Folder);
        Exchange("state");

        await IsRefused("is missing, and the last event found", Async);
    }

    /// <summary>As a loss of power may leave it when nothing but the state is synced.</summary>
    [Fact]
    public async Task An_older_journal_is_refused_unless_the_durability_allows_for_it_and_no_event_number_comes_again()
    {
        await Fill(Folder);
        new StoredFiles(Folder).CopyTo(Other);
        await Fill(Folder);
        Exchange("journal.db");

        await IsRefused("the journal was lost or is an older copy", "kv.storage.durability=fsync");
        for (var start = 0; start < 3; start++)
            await Fill(Folder, Async);

        // Whoever puts the former journal back now has one that the state has left behind.
        Assert.Equal(["2"], new StoredFiles(Folder).Journals().Select(name => name.Split('-')[^1]));
        await HasAll();
    }

    private static async Task Fill(string folder, params string[] more)
    {
        await using var node = await PreparedFolders.Start(folder, ["kv.shutdown.flush-timeout=60s", .. more]);
        using var client = PreparedFolders.ClientOf(node);
        await PreparedFolders.PutAll(client);
    }

    private async Task HasAll()
    {
        await using var node = await PreparedFolders.Start(Folder);
        using var client = PreparedFolders.ClientOf(node);
        foreach (var key in PreparedFolders.AllKeys)
        {
            var value = await client.GetStringAsync($"/v0/entity?id={key}&timeout=30000");
            Assert.Equal(PreparedFolders.ValueOf(key), value);
        }
    }

    private async Task IsRefused(string message, string mode)
    {
        var refusal = await Assert.ThrowsAnyAsync<IOException>(() => PreparedFolders.Start(Folder, mode));
        Assert.Contains(message, refusal.Message);
        Assert.Contains("replicas", refusal.Message);
    }

    private void Exchange(string name)
    {
        Remove(Folder, name);
        foreach (var file in Directory.GetFiles(Other, $"{name}*"))
            File.Move(file, Path.Combine(Folder, Path.GetFileName(file)));
        if (Directory.Exists(Path.Combine(Other, name)))
            Directory.Move(Path.Combine(Other, name), Path.Combine(Folder, name));
    }

    private static void Remove(string folder, string name)
    {
        foreach (var file in Directory.GetFiles(folder, $"{name}*"))
            File.Delete(file);
        if (Directory.Exists(Path.Combine(folder, name)))
            Directory.Delete(Path.Combine(folder, name), recursive: true);
    }
}
