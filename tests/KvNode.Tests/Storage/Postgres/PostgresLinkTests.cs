using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Postgres;
using KvNode.Storage.Trees;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>The connections of readers, the index and the history, when the server ends them.</summary>
[Needs(Need.Postgres)]
public sealed class PostgresLinkTests : IDisposable
{
    private static readonly Entry[] Entries = [.. Enumerable.Range(100, 100).Select(i => Put($"{i}", 1, expiresAt: 5))];

    private readonly PostgresTableHome _home = new();
    private readonly PostgresLock _lock;
    private readonly IEntryTable _table;

    public PostgresLinkTests()
    {
        _lock = new PostgresLock(NamedConnections.Of(_home.Settings("entries")), TimeSpan.Zero);
        _table = PostgresEntryTable.Open(_lock.Settings with { Lock = _lock });
        _lock.Claim();
        using var writer = _table.OpenWriter();
        writer.Merge(Entries);
    }

    public void Dispose()
    {
        _table.Dispose();
        _lock.Dispose();
        _home.Dispose();
    }

    [Fact]
    public void A_reader_replaces_a_connection_that_has_ended_while_it_was_idle()
    {
        using var reader = _table.OpenReader();
        Assert.Equal(Entries[0], Find(reader, 0));

        Disconnect();
        Assert.Equal(Entries[1], Find(reader, 1));

        Disconnect();
        Assert.Equal(Entries[..2].Select(entry => entry.WithoutValue()), reader.Expired(null, 10, 2));

        Disconnect();
        using var cursor = reader.Scan(Entries[0].Key, null);
        Assert.Equal(Entries.Length, CountRest(cursor));
    }

    [Fact]
    public void A_scan_fails_rather_than_go_on_in_another_snapshot()
    {
        using var reader = _table.OpenReader();
        using var cursor = reader.Scan(Entries[0].Key, null);
        Assert.Equal(Entries[0], cursor.Next());

        Disconnect();

        Assert.Throws<EntryTableException>(() => CountRest(cursor));
    }

    [Fact]
    public void A_reader_whose_abandoned_scan_has_lost_its_connection_serves_the_next_call()
    {
        using var reader = _table.OpenReader();
        using (var cursor = reader.Scan(Entries[0].Key, null))
        {
            cursor.Next();
            Disconnect();
        }

        Assert.Equal(Entries[1], Find(reader, 1));
    }

    [Fact]
    public void The_index_and_the_history_replace_their_connections()
    {
        var digests = _table.OpenDigests();
        using var history = new PostgresHistory(_lock);
        digests.WritePosition(null);
        Assert.True(history.TryReplace(null, "first"));

        Disconnect();
        digests.WritePosition(Entries[0].Key);
        Assert.True(history.TryReplace("first", "second"));

        Disconnect();
        Assert.Empty(digests.List(new DigestRange(0, null, ulong.MaxValue), 1));
        Assert.Equal(Entries[0].Key, digests.ReadPosition());
        Assert.Equal("second", history.Load());
    }

    [Fact]
    public void A_commit_that_loses_its_connection_is_not_repeated()
    {
        using var link = new PostgresLink(_lock.Settings);
        link.Run(session => session.Text("SELECT 1"));
        var runs = 0;

        Assert.Throws<EntryTableException>(() => link.Commit(session =>
        {
            // The query of such a cursor runs at the COMMIT.
            session.Execute(
                "DECLARE ending CURSOR WITH HOLD FOR SELECT pg_terminate_backend(pg_backend_pid()), pg_sleep(600)");
            return ++runs;
        }));

        Assert.Equal(1, runs);
    }

    [Fact]
    public void Work_that_times_out_is_not_repeated()
    {
        using var link = new PostgresLink(_lock.Settings);
        link.Run(session => session.Text("SELECT 1"));
        var runs = 0;

        Assert.Throws<EntryTableException>(() => link.Run(session =>
        {
            runs++;
            using var command = session.Command("SELECT pg_sleep(600)");
            command.CommandTimeout = 1;
            return command.ExecuteNonQuery();
        }));

        Assert.Equal(1, runs);
        Disconnect();
    }

    private static Entry? Find(IEntryReader reader, int index)
    {
        var found = new Entry?[1];
        reader.Find([Entries[index].Key], found);
        return found[0];
    }

    private static int CountRest(IEntryCursor cursor)
    {
        var count = 0;
        while (cursor.Next() is not null)
            count++;
        return count;
    }

    private void Disconnect() => NamedConnections.End(_home.Settings("entries"));
}
