using KvNode.Repair.Rounds;
using KvNode.Storage;
using KvNode.Storage.Postgres;
using KvTesting.Platform;
using KvTesting.Postgres;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>
/// A server whose commits are asynchronous by default, and stay in its memory for 10 s unless somebody asks for more.
/// </summary>
[Needs(Need.Postgres)]
public sealed class PostgresDurabilityTests : IDisposable
{
    private const string Async = "kv.storage.durability=async";

    private readonly string _root = Directory.CreateTempSubdirectory("kv-postgres-").FullName;
    private readonly PostgresServer _server = new("synchronous_commit=off", "wal_writer_delay=10s", "autovacuum=off");

    public void Dispose()
    {
        _server.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    [Fact]
    public async Task With_fsync_a_crash_of_the_server_loses_no_acknowledged_write()
    {
        await using (var node = await Start("a"))
        {
            await Eventually.Holds(() => node.Log.Contains("runs with fsync = off and full_page_writes"), "a warning");
            await node.Put("first");
            await node.Put("last");
            _server.Kill();
        }

        _server.Start();
        await using var restarted = await Start("a");
        await restarted.Has("first", "last");
    }

    [Fact]
    public async Task With_async_the_journal_is_synced_without_a_further_write()
    {
        // The server may be killed after it has flushed its log, but before it has confirmed that to the node.
        NodeErrors.Expect(2311);
        // The server would otherwise flush its log by itself.
        var walWriter = "";
        await Eventually.Holds(
            () => (walWriter = Sql("SELECT max(pid) FROM pg_stat_activity WHERE wait_event ILIKE 'WalWriterMain'"))
                is { Length: > 0 },
            "the server's log writer is idle");
        Signal.Send(int.Parse(walWriter, null), Signal.Stop);
        await using (var node = await Start("a", Async))
        {
            await node.Put("key");
            var synced = $"SELECT pg_current_wal_flush_lsn() >= '{Sql("SELECT pg_current_wal_insert_lsn()::text")}'";
            await Eventually.Holds(() => Sql(synced) == "True", "the server's log is flushed");
            _server.Kill();
        }

        _server.Start();
        await using var restarted = await Start("a");
        await restarted.Has("key");
    }

    [Fact]
    public async Task With_async_a_node_that_outlives_the_server_keeps_what_that_has_lost()
    {
        var (key, attempts) = ("", 0);
        await using (var node = await Start("a", Async, "kv.storage.sync-interval=1h"))
        {
            // The server may write its log by itself just before the crash, and then loses nothing.
            do
            {
                Assert.True(++attempts <= 5, "the server kept the write through five crashes");
                key = $"before{attempts}";
                await node.Put(key);
                _server.Kill();
                _server.Start();
            }
            while (Sql($"SELECT count(*) FROM journal WHERE position('{key}'::bytea IN message) > 0") != "0");

            await node.Put("after");
            await Eventually.Holds(() => Sql($"SELECT count(*) FROM entry WHERE key = '{key}'") == "1", "a flush");
            var repairer = node.Host.System.ActorSelection($"/user/{Repairer.Name}");
            await Eventually.Holds(
                async () => (await repairer.Ask<RepairOutcome>(new Repairer.Now(), Eventually.Patience)).Fault is null,
                "the node vouches for its entries again");
        }

        await using var restarted = await Start("a");
        await restarted.Has(key, "after");
    }

    [Fact]
    public async Task An_idle_node_takes_its_lock_again_after_a_restart_of_the_server()
    {
        await using var node = await Start("a");
        // The node is idle only once the journal has written its start event, which precedes this write.
        await node.Put("first");
        _server.Kill();
        _server.Start();

        await Eventually.Holds(() => Sql("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'") != "0", "a lock");

        using var other = new PostgresLock(Settings, TimeSpan.Zero);
        var id = Sql("SELECT value FROM meta WHERE name = 'id'");
        Assert.Contains("another node is using", Assert.Throws<EntryTableException>(() => other.Take(id)).Message);
        await node.Put("key");
    }

    [Fact]
    public async Task A_node_whose_schema_was_taken_while_it_was_disconnected_ends()
    {
        NodeErrors.Expect(2302, 2403, 2464);
        Sql("CREATE ROLE cut LOGIN SUPERUSER");
        await using var first = await PostgresNode.Start(
            Path.Combine(_root, "a"), _server.ConnectionString.Replace("=kv;", "=cut;"));
        await first.Put("first");
        Sql("ALTER ROLE cut NOLOGIN");
        _server.Kill();
        _server.Start();
        await using (var second = await Start("b"))
            await second.Put("second");
        var events = Sql("SELECT max(sequence_number) FROM journal");

        Sql("ALTER ROLE cut LOGIN");

        await Eventually.Holds(() => first.Host.WhenEnded.IsCompleted, "the first node ends");
        await Eventually.Holds(() => first.Log.Contains("another node has taken"), "it says why");
        Assert.Equal(events, Sql("SELECT max(sequence_number) FROM journal"));
    }

    [Fact]
    public async Task A_commit_that_times_out_while_it_waits_for_a_standby_is_not_acknowledged()
    {
        NodeErrors.Expect(2302);
        await using var node = await PostgresNode.Start(_root, _server.ConnectionString + ";Command Timeout=5");
        await node.Put("first");
        Sql("ALTER SYSTEM SET synchronous_standby_names = 'absent'");
        Sql("SELECT pg_reload_conf()");

        // The server's processes take a moment to follow the reload.
        await Eventually.Holds(async () => !await node.TryPut("second"), "a write fails");

        _server.Kill();
    }

    private PostgresTableSettings Settings => new(_server.ConnectionString, "node");

    private string Sql(string statement)
    {
        using var session = new PostgresSession(Settings);
        return session.Text(statement) ?? "";
    }

    private Task<PostgresNode> Start(string folder, params string[] more) =>
        PostgresNode.Start(Path.Combine(_root, folder), _server.ConnectionString, more);
}
