using System.Net;
using KvMessages;
using KvNode.Storage.Rocks;
using KvNode.Tests.Storage.Damage;
using KvTesting.Platform;

namespace KvNode.Tests.Hosting;

/// <summary>A whole node, alone in its ring, with much less memory than data.</summary>
public sealed class NodeStorageTests : IDisposable
{
    private const int Keys = 1_500;
    private const string AwaitsFlush = "kv.shutdown.flush-timeout=60s";

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-node-").FullName;

    public void Dispose() => TestFiles.DeleteFolder(_folder);

    [Fact]
    public async Task Data_larger_than_memory_is_read_before_and_after_a_restart()
    {
        await using (var node = await PreparedFolders.Start(_folder, "kv.storage.memtable-size=256KiB"))
        {
            using var client = PreparedFolders.ClientOf(node);
            await PutAll(client, round: 1, 0, Keys);
            await PutAll(client, round: 2, 0, Keys / 2);
            await HasAll(client);
        }

        await using (var node = await PreparedFolders.Start(_folder))
        {
            using var client = PreparedFolders.ClientOf(node);
            await HasAll(client);
        }
    }

    [Fact]
    public async Task Values_of_1_MiB_go_through_flush_and_restart()
    {
        var values = Enumerable.Range(0, 6).Select(seed =>
        {
            var value = new byte[1 << 20];
            new Random(seed).NextBytes(value);
            return value;
        }).ToList();
        await using (var node = await PreparedFolders.Start(_folder, "kv.storage.memtable-size=4MiB"))
        {
            using var client = PreparedFolders.ClientOf(node);
            for (var i = 0; i < values.Count; i++)
                await Put(client, $"big{i}", values[i]);
        }

        await using (var node = await PreparedFolders.Start(_folder))
        {
            using var client = PreparedFolders.ClientOf(node);
            for (var i = 0; i < values.Count; i++)
                Assert.Equal(values[i], await Get(client, $"big{i}"));
        }
    }

    [Fact]
    public async Task An_expired_value_becomes_a_tombstone_in_the_state()
    {
        await using (var node = await PreparedFolders.Start(
            _folder, "kv.clock.max-drift=1ms", "kv.storage.sweep-interval=100ms", AwaitsFlush).WithoutProbes())
        {
            using var client = PreparedFolders.ClientOf(node);
            var before = new StoredFiles(_folder).LastEvent();
            await Put(client, "gone&ttl=1ms", new byte[10]);
            await Put(client, "kept&ttl=1ms", new byte[10]);
            await Put(client, "kept", new byte[10]);
            // Each write was an event, and the tombstone is one.
            await Eventually.Holds(
                () => new StoredFiles(_folder).LastEvent() > before + 3, "the sweeper writes a tombstone");
        }

        using var state = RocksTable.Open(new RocksSettings(
            Path.Combine(_folder, "state"), 1 << 20, 1 << 20, 0, MustExist: false));
        Assert.True(state.Find(Key.Of("gone"))!.IsTombstone);
        Assert.Equal((false, null), (state.Find(Key.Of("kept"))!.IsTombstone, state.Find(Key.Of("kept"))!.ExpiresAt));
    }

    [Fact]
    public async Task A_node_that_was_stopped_has_nothing_to_replay()
    {
        await using (var node = await PreparedFolders.Start(_folder, AwaitsFlush).WithoutProbes())
        {
            using var client = PreparedFolders.ClientOf(node);
            var before = new StoredFiles(_folder).Events();
            await PutAll(client, round: 1, 0, 300);
            Assert.InRange(new StoredFiles(_folder).Events() - before, 1, 300);
        }

        Assert.Equal(0, new StoredFiles(_folder).Events());
    }

    [Fact, OnlyOn(Systems.Unix)]
    public Task A_data_folder_may_have_a_name_that_Windows_forbids() =>
        A_data_folder_may_have_any_name(" 'a' \"b\" \\c\\ ${HOME} #d %41 {e} = ü");

    [Theory]
    [InlineData("a;b")]
    [InlineData("a;Mode=ReadOnly")]
    [InlineData(" 'a' ${HOME} #d %41 {e} = ü")]
    public async Task A_data_folder_may_have_any_name(string name)
    {
        var folder = Path.Combine(_folder, name);
        var setting = $"kv.node.data={ConfigLayers.Quote(folder)}";
        await using (var node = await PreparedFolders.Start(_folder, setting).WithoutProbes())
        {
            using var client = PreparedFolders.ClientOf(node);
            var before = new StoredFiles(folder).Events();
            await Put(client, "k", [1]);
            Assert.Equal(before + 1, new StoredFiles(folder).Events());
        }

        await using (var node = await PreparedFolders.Start(_folder, setting))
        {
            using var client = PreparedFolders.ClientOf(node);
            Assert.Equal([1], await Get(client, "k"));
        }

        Assert.Equal([name], Directory.GetFileSystemEntries(_folder).Select(Path.GetFileName));
    }

    [Fact]
    public async Task A_start_that_was_killed_before_a_small_file_had_its_name_is_made_again()
    {
        string[] files = ["format", "address", "ring", "clock"];
        foreach (var file in files)
            await File.WriteAllTextAsync(Path.Combine(_folder, file + ".new"), "");

        await using (var node = await PreparedFolders.Start(_folder))
        {
            using var client = PreparedFolders.ClientOf(node);
            await Put(client, "k", [1]);
        }

        Assert.All(files, file => Assert.NotEqual(0, new FileInfo(Path.Combine(_folder, file)).Length));
        Assert.Empty(Directory.GetFiles(_folder, "*.new"));
    }

    private static byte[] ValueOf(int round, int i) =>
        [.. BitConverter.GetBytes(round * 1_000_000 + i), .. new byte[700]];

    private static async Task PutAll(HttpClient client, int round, int from, int to)
    {
        for (var i = from; i < to; i += 50)
            await Task.WhenAll(Enumerable.Range(i, 50).Select(key => Put(client, $"k{key}", ValueOf(round, key))));
    }

    private static async Task Put(HttpClient client, string query, byte[] value)
    {
        using var answer = await client.PutAsync($"/v0/entity?id={query}&timeout=30000", new ByteArrayContent(value));
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
    }

    private static Task<byte[]> Get(HttpClient client, string key) =>
        client.GetByteArrayAsync($"/v0/entity?id={key}&timeout=30000");

    private static async Task HasAll(HttpClient client)
    {
        for (var i = 0; i < Keys; i += 50)
        {
            await Task.WhenAll(Enumerable.Range(i, 50).Select(async key => Assert.Equal(
                ValueOf(key < Keys / 2 ? 2 : 1, key), await Get(client, $"k{key}"))));
        }
    }
}
