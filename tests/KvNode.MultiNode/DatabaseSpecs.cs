using KvTesting.Postgres;
using Npgsql;

namespace KvNode.MultiNode;

/// <summary>One of two nodes stores in PostgreSQL, and its folder and its schema stop belonging together.</summary>
[Needs(Need.Postgres)]
public sealed class DatabaseSpecs : IAsyncLifetime
{
    private const int Keys = 20;

    private static readonly string[] Settings =
    [
        .. Repairs.Quick, "kv.storage.durability=fsync", "kv.tombstones.gc-grace=1s", "kv.peers.history-interval=50ms",
    ];

    private readonly TestCluster _cluster = TestCluster.Empty();
    private readonly string _schema = $"kv_{Guid.NewGuid():n}";

    private TestNode Node => _cluster[0];

    private TestNode Peer => _cluster[1];

    private string[] InDatabase =>
    [
        .. Settings, "kv.storage.provider=postgres", $"kv.storage.postgres.schema={_schema}",
        $"kv.storage.postgres.connection-string={ConfigLayers.Quote(PostgresServer.Shared.ConnectionString)}",
    ];

    /// <summary>It locks rows in another order than the node, which is to lose if they deadlock.</summary>
    private string Restore => "SET deadlock_timeout = '10min'; " + ForEachTable(
        $"DELETE FROM {_schema}.%1$I; INSERT INTO {_schema}.%1$I OVERRIDING SYSTEM VALUE TABLE {_schema}_dump.%1$I");

    public async Task InitializeAsync()
    {
        _cluster.Add();
        _cluster.Add();
        await StartBoth();
        await Node.Fill(Keys);
    }

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_database_that_is_rolled_back_under_a_running_node_stops_it_and_is_refilled(bool duringSave)
    {
        NodeErrors.Expect(2302, 2405, 2464, 2801, 2803);
        await Dump();
        var dumped = Node.HistoryOf().Serial;
        await Node.Fill(2 * Keys);
        await Eventually.Holds(
            async () => (await Node.Client.Put("key0", "0"), Node.HistoryOf().Serial).Serial,
            serial => serial > dumped + 2, "the history is saved", Repairs.Patience);
        await Peer.Stop();

        await (duringSave ? LoadDumpWhileTheHistoryIsSaved() : LoadDump());

        await Node.Host.WhenEnded.WaitAsync(Repairs.Patience);
        await Node.Stop();
        await _cluster.Start(Node, InDatabase);
        Assert.True(Node.HasLostData());
        await _cluster.Start(Peer, Settings);
        await _cluster.Nodes.Hold(2 * 2 * Keys);
    }

    [Fact]
    public async Task A_dump_that_founds_a_ring_on_new_addresses_reaches_the_other_owners_by_itself()
    {
        await StopBoth();
        await using var next = TestCluster.Empty();
        var (restored, empty) = (next.Add(), next.Add());

        await next.Start(restored, [.. InDatabase, "kv.replication.default-from=1"]);
        Assert.Equal(503, (int?)(await restored.Client.Get("key0")).Status);
        await next.Start(empty, [.. Settings, "kv.replication.default-from=1"]);

        await Eventually.Holds(
            () => Task.FromResult(next.Nodes.Select(node => node.Host.Status.Reason).OfType<string>().ToList()),
            reasons => reasons.Count == 0, "both are ready", Repairs.Patience);
        await empty.AssertFilled(Keys);
        await next.Nodes.Hold(Keys);
    }

    [Fact]
    public async Task Another_members_schema_is_refused_and_left_as_it_is()
    {
        await StopBoth();
        Peer.Empty();

        var refusal = await Assert.ThrowsAsync<IOException>(() => _cluster.Start(Peer, InDatabase));

        Assert.Contains($"schema belongs to the member {Node.Address}", refusal.Message);
        await _cluster.Start(Node, InDatabase);
        Assert.False(Node.HasLostData());
    }

    [Fact]
    public async Task A_dump_is_refused_by_a_ring_that_began_empty_and_founds_a_ring_of_its_own()
    {
        await StopBoth();
        await Dump();
        await Run($"TRUNCATE {_schema}.entry, {_schema}.journal; DELETE FROM {_schema}.meta WHERE name = 'history'");
        foreach (var node in _cluster.Nodes)
        {
            node.Empty();
            node.ClockOffset = TimeSpan.FromSeconds(5);
        }

        await StartBoth();
        await Node.Stop();
        Node.Empty();
        await LoadDump();

        var refusal = await Assert.ThrowsAsync<IOException>(() => Node.Join(Peer, InDatabase));

        Assert.Contains("the data is from another ring", refusal.Message);
        await Peer.Stop();
        Node.Empty();
        Peer.Empty();
        await StartBoth();
        await _cluster.Nodes.AreReady();
        await Peer.AssertFilled(Keys);
    }

    private static async Task Run(string sql)
    {
        await using var connection = new NpgsqlConnection(PostgresServer.Shared.ConnectionString);
        await connection.OpenAsync();
        await Run(sql, connection);
    }

    private static async Task<object?> Run(string sql, NpgsqlConnection connection)
    {
        await using var command = new NpgsqlCommand(sql, connection);
        return await command.ExecuteScalarAsync();
    }

    /// <summary>Like <c>pg_dump</c>, it reads all tables in one snapshot.</summary>
    private Task Dump() => Run(
        $"BEGIN ISOLATION LEVEL REPEATABLE READ; CREATE SCHEMA {_schema}_dump; "
        + ForEachTable($"CREATE TABLE {_schema}_dump.%1$I AS TABLE {_schema}.%1$I") + "; COMMIT");

    private Task LoadDump() => Run(Restore);

    /// <summary>The restore commits after the node has checked the history's copy, and before it saves one.</summary>
    private async Task LoadDumpWhileTheHistoryIsSaved()
    {
        await using var connection = new NpgsqlConnection(PostgresServer.Shared.ConnectionString);
        await connection.OpenAsync();
        await Run($"BEGIN; SELECT FROM {_schema}.meta WHERE name = 'history' FOR UPDATE", connection);
        await Node.Client.Put("key0", "0", "ack=1");
        await Eventually.Holds(
            () => Run("SELECT pid FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))", connection),
            waiter => waiter is not null, "a save of the history waits for the restore", Repairs.Patience);
        await Run($"{Restore}; COMMIT", connection);
    }

    private string ForEachTable(string statement) =>
        $"""
        DO $$ DECLARE name text; BEGIN
            FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = '{_schema}' LOOP
                EXECUTE format('{statement}', name);
            END LOOP;
        END $$
        """;

    private async Task StartBoth()
    {
        await Task.WhenAll(_cluster.Start(Node, InDatabase), _cluster.Start(Peer, Settings));
        await _cluster.Nodes.AreFounded();
    }

    private Task StopBoth() => Task.WhenAll(Node.Stop(), Peer.Stop());
}
