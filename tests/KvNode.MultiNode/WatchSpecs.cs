using System.Net;
using KvTesting.Postgres;

namespace KvNode.MultiNode;

/// <summary>Streams and long polls over HTTP.</summary>
public sealed class WatchSpecs : IAsyncLifetime
{
    private static readonly string[] Settings =
        [.. Repairs.Quick, "kv.watch.interval=10ms", "kv.watch.heartbeat=100ms"];

    private static readonly string[] NoSweep = ["kv.storage.sweep-interval=1h"];

    private readonly TestCluster _cluster = TestCluster.Empty();
    private readonly Watcher _watcher = new("w/");

    private TestNode First => _cluster[0];

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _watcher.Dispose();
        await _cluster.DisposeAsync();
    }

    [Fact]
    public async Task A_stream_outlives_a_minority_and_resumes_on_another_node_without_a_reset()
    {
        await Start(3);
        using var leaving = new Watcher("w/");
        await leaving.Connect(_cluster[2].Url);
        Assert.Equal("w/a=1", await leaving.Synced());
        await Put("w/b", "2", "ack=3");
        await Task.WhenAll(leaving.Reaches("w/a=1 w/b=2"), _watcher.Reaches("w/a=1 w/b=2"));

        await _cluster[2].Stop();
        Assert.Contains("\"status\":503", await leaving.Until("end"));
        await Put("w/\r\n", "\n\n");
        await Put("x", "outside");
        Assert.True((await First.Client.Delete("w/a")).IsSuccess);

        await leaving.Connect(_cluster[1].Url);
        Assert.Equal("w/\r\n=\n\n w/b=2", await leaving.Synced());
        await _watcher.Reaches("w/\r\n=\n\n w/b=2");
        Assert.Equal((1, 1), (leaving.Copy.Resets, _watcher.Copy.Resets));
    }

    [Fact, Needs(Need.Time)]
    public async Task A_move_of_the_only_copy_resets_a_stream_which_then_follows_the_new_owner()
    {
        const string OneCopy = "kv.replication.default-from=1";
        await Start(1, OneCopy);

        await _cluster.Add().Join(First, [.. Settings, OneCopy]);
        await Repairs.AreTheRing([.. _cluster.Nodes]);

        await _watcher.Until("reset");
        var keys = Enumerable.Range('a', 26).Select(letter => $"w/{(char)letter}").ToList();
        await Task.WhenAll(keys.Select(key => Put(key, "2")));
        await _watcher.Reaches(string.Join(' ', keys.Select(key => $"{key}=2")));
    }

    [Fact]
    public async Task Expiry_ends_a_long_poll_without_waiting_for_the_sweep()
    {
        await Start(1);
        var put = await Put("w/a", "2", "ttl=200ms");

        Assert.Equal(HttpStatusCode.NotFound, (await First.Client.Poll("w/a", put.Version)).Status);
    }

    [Fact, Needs(Need.Postgres)]
    public async Task On_PostgreSQL_watches_see_plain_and_conditional_writes_and_the_sweep()
    {
        await Start(1, [.. OnPostgres(), "kv.storage.sweep-interval=100ms", "kv.clock.max-drift=200ms"]);
        var old = await First.Client.Poll("w/a", seen: null);
        var poll = First.Client.Poll("w/a", old.Version);
        Assert.Equal(HttpStatusCode.NotModified, (await First.Client.Poll("w/a", old.Version, wait: 50)).Status);

        var swapped = await First.Client.PutIf(old.IfMatch, "w/a", "2");

        Assert.Equal(("2", swapped.Version), ((await poll).Body, (await poll).Version));
        await _watcher.Reaches("w/a=2");
        await Put("w/a", "3", "ttl=200ms");
        await _watcher.Reaches("");
    }

    [Fact, Needs(Need.Time), InGate]
    public async Task With_five_nodes_and_three_copies_a_stream_hears_of_expiries_without_the_sweep()
    {
        await Start(5, [.. NoSweep, "kv.replication.default-from=3"]);

        await ExpectExpiries();
    }

    [Fact, Needs(Need.Postgres)]
    public async Task On_PostgreSQL_a_stream_hears_of_expiries_without_the_sweep()
    {
        // Many of the values reach the database before they expire.
        await Start(1, [.. OnPostgres(), .. NoSweep, "kv.storage.flush-interval=100ms"]);

        await ExpectExpiries();
    }

    private static string[] OnPostgres() =>
    [
        "kv.storage.provider=postgres", $"kv.storage.postgres.schema=kv_{Guid.NewGuid():n}",
        $"kv.storage.postgres.connection-string={ConfigLayers.Quote(PostgresServer.Shared.ConnectionString)}",
    ];

    /// <summary>Of twenty keys, some have no copy on the stream's node if the ring has more nodes than copies.
    /// </summary>
    private async Task ExpectExpiries()
    {
        await Put("w/renewed", "1", "ttl=3s");
        await Put("w/renewed", "2", "ttl=1h");
        var keys = Enumerable.Range(10, 20).Select(number => $"w/{number}").ToList();
        await Task.WhenAll(keys.Select(key => Put(key, "1", "ttl=3s")));

        var due = keys.Select(key => $$"""{"key":"{{key}}","expired":true}""").ToHashSet();
        for (var missing = due.ToHashSet(); missing.Count > 0;)
        {
            var delete = await _watcher.Until("delete");
            // On a very busy machine the renewal may come too late, and is then a new value.
            if (!delete.Contains("w/renewed", StringComparison.Ordinal))
                Assert.Contains(delete, due);
            missing.Remove(delete);
        }

        await _watcher.Reaches("w/a=1 w/renewed=2");
    }

    /// <summary>Returns when the watcher has its first copy from the first node.</summary>
    private async Task Start(int nodes, params string[] more)
    {
        var ring = Enumerable.Range(0, nodes).Select(_ => _cluster.Add()).ToList();
        await Task.WhenAll(ring.Select(node => _cluster.Start(node, [.. Settings, .. more])));
        // Among these keys, each node has some.
        string[] keys = [.. Enumerable.Range(0, 20).Select(number => $"connected/{number}"), "w/a"];
        foreach (var (node, key) in ring.SelectMany(_ => keys, ValueTuple.Create))
        {
            await Eventually.Holds(
                () => node.Client.Put(key, "1", $"ack={Math.Min(nodes, 3)}"), put => put.IsSuccess,
                "all nodes are connected", Repairs.Patience);
        }

        await _watcher.Connect(First.Url);
        Assert.Equal("w/a=1", await _watcher.Synced());
    }

    private async Task<Answer> Put(string key, string value, string parameters = "")
    {
        var put = await First.Client.Put(key, value, parameters);
        Assert.True(put.IsSuccess, put.ToString());
        return put;
    }
}
