using KvNode.Storage;
using KvNode.Storage.Postgres;
using LinqToDB;
using LinqToDB.Data;

namespace KvNode.Tests.Storage.Postgres;

[Needs(Need.Postgres)]
public sealed class PostgresLockTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    private readonly PostgresTableHome _home = new();
    private readonly PostgresLock _lock;
    private readonly PostgresEntryTable _table;

    public PostgresLockTests()
    {
        _lock = new PostgresLock(NamedConnections.Of(Settings), Patience);
        _table = PostgresEntryTable.Open(_lock.Settings with { Lock = _lock });
        _lock.Claim();
    }

    private PostgresTableSettings Settings => _home.Settings("entries");

    public void Dispose()
    {
        _table.Dispose();
        _lock.Dispose();
        _home.Dispose();
    }

    [Fact]
    public void A_schema_belongs_to_one_node_at_a_time_and_others_are_free()
    {
        IsTaken();
        Take("other").Dispose();

        _lock.Dispose();

        Take(_table.Id).Dispose();
    }

    [Fact]
    public void Each_connection_that_may_write_keeps_other_nodes_out()
    {
        using var journal = Journal(isSynced: true);
        using var connection = Open(journal);
        _lock.Dispose();

        IsTaken();
    }

    [Fact]
    public void A_former_owner_cannot_write_even_after_the_new_one_has_gone()
    {
        using var journal = Journal(isSynced: true);
        Disconnect();
        using (var next = Take(_table.Id))
            next.Claim();

        Assert.Throws<TableStoppedException>(() => Open(journal));
        Assert.Throws<TableStoppedException>(_table.OpenWriter);
        Assert.Throws<TableStoppedException>(() => ((IEntryTable)_table).OpenDigests().WritePosition(null));
        Assert.Throws<TableStoppedException>(_lock.Renew);
    }

    /// <summary>Earlier releases take the lock, but store no token.</summary>
    [Fact]
    public void A_node_that_has_seen_another_holder_never_writes_again()
    {
        Disconnect();
        using (Take(_table.Id))
            Assert.Throws<TableStoppedException>(_table.OpenWriter);

        Assert.Throws<TableStoppedException>(_table.OpenWriter);
    }

    [Fact]
    public void A_node_that_was_refused_before_its_claim_leaves_the_owner_in_place()
    {
        Disconnect();
        Take(_table.Id).Dispose();
        using var session = new PostgresSession(Settings);
        // Waits until the server has noticed that.
        session.Execute($"SELECT pg_advisory_xact_lock(hashtextextended('akka-kv {_table.Id}', 0))");

        _lock.Renew();
        IsTaken();
        _table.OpenWriter().Dispose();
    }

    [Fact]
    public void A_kept_connection_is_not_replaced_once_another_node_has_claimed_the_schema()
    {
        var digests = ((IEntryTable)_table).OpenDigests();
        using var history = new PostgresHistory(_lock);
        digests.WritePosition(null);
        Assert.True(history.TryReplace(null, "first"));
        Disconnect();
        using (var next = Take(_table.Id))
            next.Claim();

        Assert.Throws<TableStoppedException>(() => digests.WritePosition(null));
        Assert.Throws<TableStoppedException>(() => history.TryReplace("first", "second"));
    }

    [Fact]
    public void A_node_that_loses_its_connection_before_its_claim_cannot_claim()
    {
        Disconnect();
        using (var next = new PostgresLock(_lock.Settings, Patience))
        {
            next.Take(_table.Id);
            Disconnect();

            Assert.Contains("does not hold the lock", Assert.Throws<EntryTableException>(next.Claim).Message);
        }

        _lock.Renew();
    }

    [Fact]
    public void A_server_that_lacks_the_last_event_gets_no_new_one_before_the_journal_is_read_again()
    {
        const string endsWithSeven = "SELECT $1 = 'journal' AND $2 <= 7";
        using var journal = Journal(isSynced: false);
        journal.End = new PostgresJournalEnd(endsWithSeven, "journal", 7);
        Open(journal).Dispose();
        Assert.True(journal.HasAllCommits());

        journal.End = journal.End with { SequenceNr = 8 };
        journal.Disconnect();

        Assert.False(journal.HasAllCommits());
        Assert.Contains("must be read again", Assert.Throws<EntryTableException>(() => Open(journal)).Message);
    }

    [Theory]
    [InlineData("off", true, "on")]
    [InlineData("remote_apply", true, "remote_apply")]
    [InlineData("on", false, "off")]
    public void The_journal_commits_as_its_durability_says(string standard, bool isSynced, string level)
    {
        using var journal = Journal(isSynced, $";Options=-c synchronous_commit={standard}");
        using var connection = Open(journal);

        Assert.Equal(level, connection.Execute<string>("SHOW synchronous_commit"));
    }

    [Theory]
    [InlineData("", "lz4")]
    [InlineData(";Options=-c default_toast_compression=pglz", "pglz")]
    public void The_journal_compresses_with_LZ4_unless_the_operator_has_chosen(string options, string method)
    {
        using var journal = Journal(isSynced: true, options);
        using var connection = Open(journal);

        Assert.Equal(method, connection.Execute<string>("SHOW default_toast_compression"));
    }

    private static DataConnection Open(PostgresJournalDatabase journal)
    {
        var connection = new DataConnection(journal.Options);
        connection.OpenDbConnection();
        return connection;
    }

    private PostgresJournalDatabase Journal(bool isSynced, string more = "") =>
        new(ProviderName.PostgreSQL15, _lock.Settings.ConnectionString + more, isSynced, _lock);

    private PostgresLock Take(string id)
    {
        var other = new PostgresLock(Settings, Patience);
        other.Take(id);
        return other;
    }

    private void IsTaken()
    {
        using var other = new PostgresLock(Settings, TimeSpan.FromMilliseconds(100));
        var refusal = Assert.Throws<EntryTableException>(() => other.Take(_table.Id));
        Assert.Contains("another node is using PostgreSQL 127.0.0.1:", refusal.Message);
    }

    private void Disconnect() => NamedConnections.End(Settings);
}
