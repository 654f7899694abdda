using System.Net;
using KvNode.Replica.Journaling;
using KvNode.Storage.Postgres;
using KvTesting.Postgres;
using KvTesting.Processes;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>A node that is alone in its ring, so that no other replica hides a failure.</summary>
[Needs(Need.Postgres)]
public sealed class PostgresReconnectTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("kv-postgres-").FullName;
    private readonly PostgresServer _server = new();

    private PostgresTableSettings Settings => new(_server.ConnectionString, "node");

    private string Connection => NamedConnections.Of(Settings).ConnectionString;

    public void Dispose()
    {
        _server.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    [Theory]
    [InlineData("fsync")]
    [InlineData("async")]
    public async Task No_request_fails_after_a_restart_of_the_server(string durability)
    {
        await using (var node = await Start(Connection, $"kv.storage.durability={durability}"))
        {
            await Serves(node, "before");
            // An asynchronous journal would otherwise still be synced while the server is down.
            if (durability == "async")
                await node.Flush(JournalSyncer.Name);

            _server.Restart();

            await Serves(node, "after");
        }

        await using var restarted = await Start(Connection);
        await restarted.Has("before", "after");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_request_and_no_trim_fails_after_the_backends_were_terminated(bool hasSecondHost)
    {
        var hosts = hasSecondHost ? $";Host=127.0.0.1:{_server.Port},127.0.0.1:{FreePorts.Next()}" : "";
        await using var node = await Start(Connection + hosts);
        await Serves(node, "before");

        NamedConnections.End(Settings);
        await Serves(node, "after");

        NamedConnections.End(Settings);
        await node.Flush();
        Assert.Equal("1", Sql("SELECT count(*) FROM journal"));
        await Serves(node, "trimmed");
    }

    [Fact]
    public async Task No_request_fails_after_the_idle_session_timeout()
    {
        // The connections of the lock and of the history poll the server.
        const string quiet =
            "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'node' AND query !~ 'meta|current_setting'";
        await using var node = await Start(Connection + ";Options=-c idle_session_timeout=5s");
        await Serves(node, "before");

        await Eventually.Holds(
            () => Task.FromResult(Sql(quiet)), count => count == "0", "the idle connections end", Eventually.Patience,
            everyMs: 250);

        await Serves(node, "after");
    }

    [Fact]
    public async Task A_commit_that_loses_its_connection_is_neither_acknowledged_nor_written_twice()
    {
        NodeErrors.Expect(2302);
        await using var node = await Start(Connection);
        await node.Put("first");
        RequireStandby("absent");
        var (key, attempts) = ("", 0);

        // The server's processes take a moment to follow the reload.
        await Eventually.Holds(async () => !await PutAndTerminate(node, key = $"doubt{++attempts}x"), "a write fails");

        RequireStandby("");
        await node.Put("last");
        await Eventually.Holds(() => node.Log.Contains("from a commit that it did not confirm"), "the node says why");
        Assert.Equal("1", Sql($"SELECT count(*) FROM journal WHERE position('{key}'::bytea IN message) > 0"));
        await node.Has("first", key, "last");
    }

    /// <summary>A failover could still lose the write, and a later read would then go back.</summary>
    [Fact]
    public async Task A_failed_write_is_not_read_before_a_synchronous_standby_has_it()
    {
        const string waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
        NodeErrors.Expect(2302);
        await using var node = await Start(Connection, "kv.peers.history-interval=1h");
        await node.Put("first");
        RequireStandby("absent");
        var attempts = 0;
        await Eventually.Holds(async () => !await PutAndTerminate(node, $"doubt{++attempts}"), "a write fails");

        await Eventually.Holds(() => Sql(waiting) != "0", "the reopened journal waits for the standby");
        var status = await node.StatusOf($"?id=doubt{attempts}");
        RequireStandby("");

        Assert.Equal(HttpStatusCode.NotFound, status);
        await node.Put("last");
        await node.Has($"doubt{attempts}");
    }

    [Fact]
    public async Task Writes_resume_after_the_address_has_led_to_a_lagging_standby()
    {
        NodeErrors.Expect(2302);
        using var address = new PostgresAddress(_server);
        await using var node = await Start($"{address.ConnectionString};Application Name=node");
        using var standby = _server.StartStandby();
        await node.Put("before");

        address.LeadTo(standby);
        NamedConnections.End(Settings);
        Assert.False(await node.TryPut("refused"));
        await Eventually.Holds(() => node.Log.Contains("is a standby"), "the node says why");

        address.LeadTo(_server);
        await node.Put("after");
        await node.Has("before", "after");
    }

    /// <summary>A session keeps the database's settings from its start, so only a new one can write again.</summary>
    [Fact]
    public async Task Writes_resume_after_the_database_was_read_only()
    {
        NodeErrors.Expect(2302);
        await using var node = await Start(Connection);
        await node.Put("before");
        using var owner = new PostgresSession(Settings);

        owner.Execute("ALTER DATABASE postgres SET default_transaction_read_only = on");
        NamedConnections.End(Settings);
        Assert.False(await node.TryPut("refused"));
        await node.Has("before");

        owner.Execute("ALTER DATABASE postgres RESET default_transaction_read_only");
        await node.Put("after");
    }

    [Fact]
    public async Task No_request_fails_after_a_switchover_that_leaves_the_former_primary_read_only()
    {
        using var address = new PostgresAddress(_server);
        await using var node = await Start(address.ConnectionString);
        await Serves(node, "before");
        await _server.SetReadOnly(true);
        using var next = _server.StartStandby();
        next.Promote();
        await next.SetReadOnly(false);

        address.LeadTo(next);

        await Serves(node, "after");
        Assert.Equal("1", next.Sql("SELECT count(*) FROM node.journal WHERE position('after'::bytea IN message) > 0"));
    }

    /// <summary>These use the connections of the journal, of a row loader and of a range's reader.</summary>
    private static async Task Serves(PostgresNode node, string key)
    {
        Assert.True(await node.TryPut(key), node.Log);
        Assert.Equal(HttpStatusCode.NotFound, await node.StatusOf($"?id=absent-{key}"));
        Assert.Equal(HttpStatusCode.OK, await node.StatusOf("keys?limit=5"));
    }

    /// <summary>A backend that waits for a standby has committed already, and ends without saying so.</summary>
    private async Task<bool> PutAndTerminate(PostgresNode node, string key)
    {
        const string terminate = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
        var put = node.TryPut(key);
        await Eventually.Holds(() => Sql(terminate) == "" && put.IsCompleted, "the write is answered");
        return await put;
    }

    private void RequireStandby(string name)
    {
        Sql($"ALTER SYSTEM SET synchronous_standby_names = '{name}'");
        Sql("SELECT pg_reload_conf()");
    }

    private string Sql(string statement)
    {
        using var session = new PostgresSession(Settings);
        return session.Text(statement) ?? "";
    }

    private Task<PostgresNode> Start(string connection, params string[] more) =>
        PostgresNode.Start(_root, connection, more);
}
