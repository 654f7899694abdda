using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Postgres;
using KvTesting.Postgres;
using LinqToDB;
using LinqToDB.Data;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>Each kind of connection, when its server is not the primary or ceases to be.</summary>
[Needs(Need.Postgres)]
public sealed class PostgresPrimaryTests : IDisposable
{
    private const string CountLocks = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'";

    private static readonly Entry Older = Put("key", 1), Newer = Put("key", 2);

    private readonly Stack<IDisposable> _owned = [];
    private readonly PostgresServer _first;
    private readonly PostgresAddress _address;
    private PostgresLock _lock = null!;
    private IEntryTable _table = null!;

    public PostgresPrimaryTests()
    {
        _first = Own(new PostgresServer());
        _address = Own(new PostgresAddress(_first));
        Open(_address.ConnectionString);
        Write(Older);
    }

    public void Dispose()
    {
        // A link waits for its call, which may hang after a failed test.
        _first.Thaw();
        while (_owned.TryPop(out var owned))
            owned.Dispose();
    }

    [Fact]
    public void A_lagging_standby_is_neither_read_nor_locked_and_its_older_token_stops_nothing()
    {
        var standby = Own(_first.StartStandby());
        Open(_address.ConnectionString);
        Write(Newer);
        var (reader, journal, history) = (Own(_table.OpenReader()), Journal(), Own(new PostgresHistory(_lock)));
        using var starting = new PostgresLock(_lock.Settings, TimeSpan.Zero);

        _address.LeadTo(standby);
        NamedConnections.End(new PostgresTableSettings(_first.ConnectionString, "node"));

        Action[] uses =
        [
            _lock.Renew, () => Find(reader), () => PortOf(journal), () => history.Load(), () => Write(Newer),
            () => starting.Take(_table.Id),
        ];
        Assert.All(uses, use => Assert.Contains("is a standby", Assert.Throws<EntryTableException>(use).Message));
        _address.LeadTo(_first);
        _lock.Renew();
        Assert.Equal((Newer, _first.Port), (Find(reader), PortOf(journal)));
    }

    [Fact]
    public async Task A_read_only_primary_is_still_read_but_a_demoted_one_is_not()
    {
        var second = Own(_first.StartStandby());
        var (kept, journal) = (Own(_table.OpenReader()), Journal());
        Assert.Equal(_first.Port, PortOf(journal));

        await _first.SetReadOnly(true);
        Assert.Equal(Older, Find(Own(_table.OpenReader())));
        Assert.Contains("is read-only", Assert.Throws<EntryTableException>(_lock.Renew).Message);

        second.Promote();
        _address.LeadTo(second);
        _lock.Renew();
        Assert.Equal("1", second.Sql(CountLocks));
        Write(Newer);
        Assert.Equal((Newer, second.Port), (Find(kept), PortOf(journal)));

        _address.LeadTo(_first);
        Assert.Contains("is read-only", Assert.Throws<EntryTableException>(_table.OpenReader).Message);
    }

    [Fact]
    public async Task Once_one_connection_has_found_the_new_primary_no_other_waits_for_the_one_that_hangs()
    {
        // Nothing times out.
        Open($"{_address.ConnectionString};Command Timeout=0");
        var (reader, journal, writer) = (Own(_table.OpenReader()), Journal(), Own(_table.OpenWriter()));
        var second = Own(_first.StartStandby());
        Assert.Equal(_first.Port, PortOf(journal));
        var vacuum = await StartBlockedVacuum();

        _first.Freeze();
        second.Promote();
        _address.LeadTo(second);
        Write(Newer);

        await Task.WhenAll(vacuum, Task.Run(_lock.Renew)).WaitAsync(Eventually.Patience);
        var found = await Task.Run(() => (Find(reader), PortOf(journal))).WaitAsync(Eventually.Patience);
        Assert.Equal((Newer, second.Port), found);
        _first.Thaw();
        Assert.Contains("moved to another server", Assert.Throws<EntryTableException>(writer.Sync).Message);
    }

    [Theory]
    [InlineData("")]
    [InlineData(";Target Session Attributes=primary;Load Balance Hosts=true")]
    public async Task Of_several_hosts_the_writable_one_is_used_and_then_asked_first(string more)
    {
        var second = Own(_first.StartStandby());
        // Nothing times out.
        var hosts = $"Host=127.0.0.1,127.0.0.1:{second.Port};Timeout=0;Command Timeout=0";
        await _first.SetReadOnly(true);
        second.Promote();
        Open($"{_first.ConnectionString};{hosts}{more}");

        _first.Freeze();

        await Task.Run(() => Write(Newer)).WaitAsync(Eventually.Patience);
        var found = await Task.Run(() => (Find(Own(_table.OpenReader())), PortOf(Journal())))
            .WaitAsync(Eventually.Patience);
        Assert.Equal((Newer, second.Port), found);
    }

    [Theory]
    [InlineData("flush")]
    [InlineData("index")]
    [InlineData("trees")]
    [InlineData("history")]
    [InlineData("format")]
    [InlineData("sync")]
    [InlineData("claim")]
    public void A_new_primary_that_lacks_one_commit_is_refused_for_good(string lost)
    {
        var digests = _table.OpenDigests();
        var second = Own(_first.StartStandby());
        Action commit = lost switch
        {
            "flush" => () => Write(Newer),
            "index" => () => digests.WritePosition(null),
            "trees" => () => digests.ReadBranches(),
            "history" => () => Own(new PostgresHistory(_lock)).TryReplace(null, "first"),
            "format" => () => PostgresSchema.AllowTags(_lock.Settings),
            "sync" => _lock.Sync,
            _ => () => Open(_address.ConnectionString),
        };
        commit();
        var kept = Own(_table.OpenReader());

        second.Promote();
        _address.LeadTo(second);

        Action[] uses =
            [() => _table.OpenReader(), () => Find(kept), () => PortOf(Journal()), () => Write(Newer), _lock.Renew];
        Assert.All(uses, use => Assert.Contains("lost commits", Assert.Throws<TableStoppedException>(use).Message));
        _address.LeadTo(_first);
        Assert.Throws<TableStoppedException>(_lock.Renew);
    }

    [Fact]
    public void A_commit_that_the_former_primary_confirms_after_the_move_fails()
    {
        var second = Own(_first.StartStandby());
        var commit = new PostgresCommit(Own(new PostgresSession(_lock.Settings)), _lock.Settings.Primary);
        commit.Prepare(session => session.Text("DELETE FROM entry"));
        second.Promote();
        _address.LeadTo(second);
        var reader = Own(_table.OpenReader());

        Assert.Contains("moved to another server", Assert.Throws<EntryTableException>(commit.Complete).Message);

        _lock.Renew();
        Assert.Equal(Older, Find(reader));
    }

    [Fact]
    public void A_slow_connection_to_the_former_primary_does_not_lead_back_there()
    {
        var second = Own(_first.StartStandby());
        second.Promote();
        var (primary, slow) = (_lock.Settings.Primary!, Own(new PostgresSession(_lock.Settings)));
        _address.LeadTo(second);
        var current = Own(new PostgresSession(_lock.Settings));

        Assert.Throws<EntryTableException>(() => primary.Accept(slow.Connection, before: slow.Server));

        Assert.Equal((true, false), (slow.IsLeftBehind, current.IsLeftBehind));
    }

    private static Entry? Find(IEntryReader reader)
    {
        var found = new Entry?[1];
        reader.Find([Older.Key], found);
        return found[0];
    }

    private static int PortOf(PostgresJournalDatabase journal)
    {
        using var connection = new DataConnection(journal.Options);
        return connection.Execute<int>("SELECT inet_server_port()");
    }

    private async Task<Task> StartBlockedVacuum()
    {
        var blocker = Own(new PostgresSession(_lock.Settings));
        blocker.Execute("BEGIN");
        blocker.Execute("LOCK entry IN SHARE UPDATE EXCLUSIVE MODE");
        var vacuum = Task.Run(() => _table.Reclaim(CancellationToken.None));
        await Eventually.Holds(() => _first.Sql("SELECT count(*) FROM pg_locks WHERE NOT granted") == "1", "a vacuum");
        return vacuum;
    }

    /// <summary>As a node does at each start, with a new token.</summary>
    private void Open(string connection)
    {
        _lock?.Dispose();
        _lock = Own(new PostgresLock(NamedConnections.Of(new(connection, "node")), Eventually.Patience));
        _table = Own(PostgresEntryTable.Open(_lock.Settings with { Lock = _lock }));
        _lock.Claim();
    }

    private void Write(Entry entry)
    {
        using var writer = _table.OpenWriter();
        writer.Merge([entry]);
        writer.Sync();
    }

    private PostgresJournalDatabase Journal() =>
        Own(new PostgresJournalDatabase(ProviderName.PostgreSQL15, _lock.Settings.ConnectionString, true, _lock));

    private T Own<T>(T owned)
        where T : IDisposable
    {
        _owned.Push(owned);
        return owned;
    }
}
