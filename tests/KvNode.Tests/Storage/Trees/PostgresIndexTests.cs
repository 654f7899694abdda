using KvMessages;
using KvMessages.Repair;
using KvNode.Storage;
using KvNode.Storage.Buffered;
using KvNode.Storage.Postgres;
using KvNode.Tests.Storage.Buffered;
using static KvNode.Tests.Storage.Samples;
using static KvNode.Tests.Storage.Trees.IndexCheck;

namespace KvNode.Tests.Storage.Trees;

[Needs(Need.Postgres)]
public sealed class PostgresIndexTests : IDisposable
{
    private readonly PostgresTableHome _home = new();
    private IEntryTable _table;
    private BufferedState _state;

    public PostgresIndexTests()
    {
        _state = Built(TestState.Of(_table = _home.Open("entries")));
        _state.Apply([Put("a", 1), Put("b", 2)], 1);
        _state.Flush();
    }

    public void Dispose() => _table.Dispose();

    [Fact]
    public void A_start_needs_no_build()
    {
        Restart();

        Assert.Equal(2, Count(_state));
    }

    [Fact]
    public void A_flush_fails_until_its_digests_are_written_and_counts_none_twice()
    {
        Execute("ALTER TABLE entry_branch ADD CONSTRAINT refuse CHECK (false) NOT VALID");
        _state.Apply([Put("c", 3)], 2);
        Assert.Throws<EntryTableException>(() => _state.Flush());

        Execute("ALTER TABLE entry_branch DROP CONSTRAINT refuse");
        _state.Flush();

        Restart();
        Assert.Equal(3, Count(_state));
    }

    [Fact]
    public void A_journal_that_is_kept_elsewhere_is_synced_before_a_digest_is_written()
    {
        _table.Dispose();
        _state = TestState.Of(
            _table = _home.Open("entries"), syncJournal: () => throw new SyncFailedException("the disk has failed"));
        _state.Apply([Put("c", 3)], 2);

        Assert.Throws<SyncFailedException>(() => Count(_state));

        Restart();
        EqualsScan(_state, Key.Of("c").Partition);
    }

    [Fact]
    public void Rows_that_bypass_the_state_cause_a_new_build()
    {
        Restart();
        using (var writer = _table.OpenWriter())
            writer.Merge([Put("c", 1)]);

        Assert.Equal(3, Count(Built(_state)));
    }

    [Fact]
    public void A_role_that_may_create_no_tables_gets_an_index_in_memory()
    {
        var (server, schema) = _home.Settings("entries");
        Execute("DROP TABLE entry_stamp, entry_branch");
        Execute($"CREATE ROLE {schema} LOGIN");
        Execute($"GRANT USAGE ON SCHEMA {schema} TO {schema}");
        Execute($"GRANT SELECT ON entry, mark, meta TO {schema}");

        using var table = PostgresEntryTable.Open(new PostgresTableSettings($"{server};Username={schema}", schema));

        Assert.Equal(2, Count(Built(TestState.Of(table))));
    }

    [Fact]
    public void A_damaged_row_keeps_its_digest_and_is_listed_until_it_is_written_again()
    {
        Execute("UPDATE entry SET checksum = 0 WHERE key = 'b'");

        IndexOf(_state).Suspect(Key.Of("a"));
        IndexOf(_state).Suspect(Key.Of("b"));

        int[] partitions = [Key.Of("a").Partition, Key.Of("b").Partition];
        Assert.Equal([EntryStamp.Of(Put("b", 2))], _state.Index.Damaged(partitions));
        Assert.Equal(2, Count(_state));
        _state.Apply([Put("b", 2)], 2);
        Assert.Empty(_state.Index.Damaged(partitions));
    }

    [Fact]
    public void A_batch_of_digests_is_looked_up_by_its_keys_where_the_planner_would_scan()
    {
        Execute("ANALYZE entry_stamp");
        using var link = new PostgresLink(_home.Settings("entries"), PostgresDigests.Prepare);

        var plan = link.Run(session => session.Text("EXPLAIN SELECT * FROM entry_stamp WHERE place = ANY('{a,b}')"));

        Assert.StartsWith("Index Scan", plan);
    }

    [Fact]
    public void Reclaiming_removes_the_purged_rows_first()
    {
        _state.Apply([Purge("a", 1)], 2);

        _state.Reclaim();
        _table.Reclaim(new CancellationToken(canceled: true));

        Assert.Equal(1, _table.Size.Rows);
    }

    private void Restart()
    {
        _table.Dispose();
        _state = TestState.Of(_table = _home.Open("entries"));
    }

    private void Execute(string sql)
    {
        using var session = new PostgresSession(_home.Settings("entries"));
        session.Execute(sql);
    }
}
