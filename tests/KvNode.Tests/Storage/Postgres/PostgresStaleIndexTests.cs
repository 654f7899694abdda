using KvMessages.Repair;
using KvNode.Repair;
using KvNode.Storage.Postgres;
using KvTesting.Postgres;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>A server that loses the end of an <c>async</c> journal under a running node.</summary>
[Needs(Need.Postgres)]
public sealed class PostgresStaleIndexTests : IDisposable
{
    private const string Rows =
        "SELECT string_agg(concat(encode(key, 'escape'), ' ', int8send(version)), ', ' ORDER BY key) FROM entry";

    private const string Digests =
        """
        SELECT string_agg(concat(encode(key, 'escape'), ' ', substr(stored, 1, 8)), ', ' ORDER BY key)
        FROM entry_stamp, substr(place, 9) AS key
        """;

    private readonly string _root = Directory.CreateTempSubdirectory("kv-postgres-").FullName;
    private readonly PostgresServer _server = new("wal_writer_delay=10s", "autovacuum=off");

    public void Dispose()
    {
        _server.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    [Fact]
    public async Task The_index_describes_the_rows_after_a_crash_that_nobody_has_noticed()
    {
        NodeErrors.Expect(2302, 2311);
        await using (var node = await Start())
        {
            await LoseWrites(node);
            await Fold(node);
        }

        Assert.Contains("lost", Sql(Digests));
        Assert.Empty(Sql(Rows));
        await using var restarted = await Start();
        await Fold(restarted);
        await restarted.Flush();

        Assert.Equal(Sql(Rows), Sql(Digests));
    }

    /// <param name="refused">The step of the flush that fails until the node has stopped.</param>
    /// <param name="written">The last table that gets the lost events.</param>
    [Theory]
    [InlineData("INSERT ON mark", "entry_stamp")]
    [InlineData("INSERT ON entry_branch", "entry")]
    [InlineData("DELETE ON journal", "entry_stamp")]
    public async Task The_index_describes_the_rows_after_a_crash_and_an_unfinished_flush(string refused, string written)
    {
        NodeErrors.Expect(2302, 2311, 2403);
        await using (var node = await Start())
        {
            await Fold(node);
            Sql("CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''refused''; END'");
            Sql($"CREATE TRIGGER refuse BEFORE {refused} EXECUTE FUNCTION refuse()");
            await LoseWrites(node);
            await node.Put("after");
            await Eventually.Holds(
                async () =>
                {
                    await TryFold(node);
                    return Sql($"SELECT count(*) FROM {written}") != "0";
                },
                "the lost events are written");
        }

        Sql("DROP FUNCTION refuse CASCADE");
        // This run does not flush, so the next one replays the same events.
        await using (var node = await Start())
            await Fold(node);
        await using var last = await Start();
        await Fold(last);
        await last.Flush();

        Assert.Contains("after", Sql(Rows));
        Assert.Equal(Sql(Rows), Sql(Digests));
    }

    [Fact]
    public async Task Reads_find_the_rows_that_are_newer_than_the_replayed_events()
    {
        NodeErrors.Expect(2302, 2311, 2403);
        string? written;
        await using (var node = await Start())
        {
            Sql("CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''refused''; END'");
            Sql("CREATE TRIGGER refuse BEFORE DELETE ON journal EXECUTE FUNCTION refuse()");
            await LoseWrites(node);
            await node.Put("after");
            await node.Flush();
            written = await node.ETagOf("rewritten");
        }

        Sql("DROP FUNCTION refuse CASCADE");
        await using var restarted = await Start();
        await Fold(restarted);

        Assert.NotNull(written);
        Assert.Equal(written, await restarted.ETagOf("rewritten"));
        Assert.Equal(Sql(Rows), Sql(Digests));
    }

    [Fact]
    public async Task Once_the_lost_events_are_flushed_only_one_start_builds_the_index()
    {
        const string Marks = "SELECT count(*) FROM meta WHERE name = 'index-stale'";
        NodeErrors.Expect(2302, 2311, 2403);
        await using (var node = await Start())
        {
            await LoseWrites(node);
            await node.Put("after");
            await node.Flush();
            await node.Put("later");
            await node.Flush();
        }

        Assert.Equal("1", Sql(Marks));
        await using var restarted = await Start();
        await Fold(restarted);

        Assert.Equal("0", Sql(Marks));
        Assert.Equal(Sql(Rows), Sql(Digests));
    }

    private static async Task<bool> TryFold(PostgresNode node) =>
        await node.Host.System.ActorSelection($"/user/{TreeServer.Name}")
            .Ask(new ReadLeaves(0), Eventually.Patience) is Leaves;

    private static Task Fold(PostgresNode node) => Eventually.Holds(() => TryFold(node), "the index answers");

    /// <summary>Crashes the server so that it loses a new key, and the second of two writes of another key.</summary>
    private async Task LoseWrites(PostgresNode node)
    {
        var attempts = 0;
        // The server may write its log by itself just before the crash, and then loses nothing.
        do
        {
            Assert.True(++attempts <= 5, "the server kept the writes through five crashes");
            await node.Put("rewritten");
            Sql("CHECKPOINT");
            await node.Put($"lost{attempts}");
            await node.Put("rewritten");
            _server.Kill();
            _server.Start();
        }
        while (Sql($"SELECT count(*) FROM journal WHERE position('lost{attempts}'::bytea IN message) > 0") != "0");
    }

    private string Sql(string statement)
    {
        using var session = new PostgresSession(new PostgresTableSettings(_server.ConnectionString, "node"));
        return session.Text(statement) ?? "";
    }

    private Task<PostgresNode> Start() => PostgresNode.Start(
        _root, _server.ConnectionString, "kv.storage.durability=async", "kv.storage.sync-interval=1h");
}
