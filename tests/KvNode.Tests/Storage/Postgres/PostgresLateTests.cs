using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Postgres;
using KvTesting.Postgres;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>Statements that time out on their way, and reach the server later.</summary>
[Needs(Need.Postgres)]
public sealed class PostgresLateTests : IDisposable
{
    private static readonly Entry Older = Put("key", 1), Newer = Put("key", 2);

    private readonly string _root = Directory.CreateTempSubdirectory("kv-postgres-").FullName;
    private readonly string _schema = $"late_{Guid.NewGuid():n}";
    private readonly LateStatement _late = new(PostgresServer.Shared);

    private PostgresTableSettings Direct => new(PostgresServer.Shared.ConnectionString, _schema);

    private PostgresTableSettings Proxied => NamedConnections.Of(new(_late.ConnectionString, _schema));

    public void Dispose()
    {
        _late.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    [Fact]
    public async Task A_late_purge_leaves_a_newer_row()
    {
        TimeOut("DELETE FROM entry", writer => writer.Purge([Older.Key]));
        Write(writer => writer.Merge([Newer]));

        await Deliver();

        Assert.Equal($"{Newer.Version.Value}", Sql("SELECT version FROM entry"));
    }

    [Fact]
    public async Task A_late_mark_lowers_no_ceiling()
    {
        TimeOut("INSERT INTO mark", writer => writer.Mark([new FlushMark(0, 0, Older.Version)]));
        Write(writer => writer.Mark([new FlushMark(0, 0, Newer.Version)]));

        await Deliver();

        Assert.Equal($"{Newer.Version.Value}", Sql("SELECT ceiling FROM mark"));
    }

    [Fact]
    public async Task A_retry_waits_for_a_late_commit()
    {
        Write(writer => writer.Merge([Older]));
        TimeOut("COMMIT\0", writer => writer.Purge([Older.Key]));

        var retry = Task.Run(() => Write(writer =>
        {
            writer.Purge([Older.Key]);
            writer.Merge([Newer]);
        }));
        await IsBlocking($"application_name = '{_schema}'");
        await Deliver();
        await retry;

        Assert.Equal($"{Newer.Version.Value}", Sql("SELECT version FROM entry"));
    }

    [Fact]
    public async Task A_start_waits_for_a_late_commit_of_the_run_before()
    {
        using (var former = new PostgresLock(Proxied, TimeSpan.Zero))
        {
            using var table = PostgresEntryTable.Open(former.Settings with { Lock = former });
            former.Claim();
            using var writer = table.OpenWriter();
            _late.Hold("COMMIT\0");
            Assert.Throws<EntryTableException>(() => writer.Mark([new FlushMark(0, 0, Newer.Version)]));
        }

        using var next = new PostgresLock(Direct, TimeSpan.FromSeconds(1));
        var settings = next.Settings with { Lock = next };
        Assert.Throws<EntryTableException>(() => PostgresEntryTable.Open(settings));
        await Deliver();

        using var last = new PostgresLock(Direct, Eventually.Patience);
        using var reopened = PostgresEntryTable.Open(last.Settings with { Lock = last });
        Assert.Equal(Newer.Version, Assert.Single(reopened.Marks).Ceiling);
    }

    /// <summary>After the trim, only the plugin's transaction keeps the event out, since its number is free.</summary>
    [Fact]
    public async Task A_late_event_does_not_enter_a_trimmed_journal()
    {
        NodeErrors.Expect(2302);
        await using (var node = await Start(Proxied))
        {
            await node.Put("first");
            _late.Hold("overdue");
            Assert.False(await node.TryPut("overdue"));
            await node.Put("last");
            await node.Flush();
        }

        var firstEvent = Sql("SELECT min(sequence_number) FROM journal");

        await Deliver();

        Assert.Equal(firstEvent, Sql("SELECT min(sequence_number) FROM journal"));
    }

    [Fact]
    public async Task A_replay_waits_for_the_late_commit_of_a_trim()
    {
        await using (var node = await Start(Direct))
            await node.Put("key");
        using var trim = new PostgresSession(Direct);
        using var transaction = trim.Begin();
        trim.Execute("DELETE FROM journal WHERE sequence_number = 1");

        var starting = Start(Direct);
        await IsBlocking($"pid = {trim.Connection.ProcessID}");
        await transaction.CommitAsync();

        await using var restarted = await starting;
        await restarted.Has("key");
    }

    private Task<PostgresNode> Start(PostgresTableSettings settings) =>
        PostgresNode.Start(_root, settings.ConnectionString, $"kv.storage.postgres.schema={_schema}");

    private void TimeOut(string statement, Action<IEntryWriter> write)
    {
        using var table = PostgresEntryTable.Open(Proxied);
        using var writer = table.OpenWriter();
        _late.Hold(statement);
        Assert.Throws<EntryTableException>(() => write(writer));
    }

    private void Write(Action<IEntryWriter> write)
    {
        using var table = PostgresEntryTable.Open(Direct);
        using var writer = table.OpenWriter();
        write(writer);
        writer.Sync();
    }

    private async Task Deliver()
    {
        await _late.Deliver();
        await Eventually.Holds(
            () => Sql($"SELECT count(*) FROM pg_stat_activity WHERE application_name = '{_schema}'") == "0",
            "the late statement's connection ends");
    }

    private Task IsBlocking(string backend) => Eventually.Holds(
        () => Sql(
            $"""
            SELECT count(*) FROM pg_stat_activity
            WHERE {backend} AND pid IN (SELECT unnest(pg_blocking_pids(pid)) FROM pg_locks WHERE NOT granted)
            """) == "1",
        "a statement waits for the late commit");

    private string? Sql(string statement)
    {
        using var session = new PostgresSession(Direct);
        return session.Text(statement);
    }
}
