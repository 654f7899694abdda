using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Rocks;
using KvNode.Storage.State;
using KvNode.Tests.Storage.Rocks;
using RocksDbSharp;
using static KvNode.Tests.Storage.Samples;
using static KvNode.Tests.Storage.Trees.IndexCheck;

namespace KvNode.Tests.Storage.Trees;

public sealed class RocksIndexTests : IDisposable
{
    private readonly RocksFolder _folder = new();

    private RocksSettings Options => new(_folder.State, 1 << 20, 1 << 20, CheckBelow: 0, MustExist: false);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void After_a_kill_the_index_needs_no_build_and_has_a_queue_of_several_parts()
    {
        using var table = _folder.Open();
        var state = Built(StateOf(table));
        for (var i = 1; i <= 40; i++)
            state.Apply([.. Enumerable.Range(10 * i, 100).Select(key => Put($"{key,1000}", i))], i);
        table.Flush();

        using var killed = _folder.Killed();
        using var again = killed.Open();
        again.Merge([Put("past the journal", 1)]);

        EqualsScan(StateOf(again));
    }

    [Fact]
    public async Task A_build_and_folds_beside_writes_miss_none()
    {
        _folder.Fill(3_000);
        using var table = _folder.Open(writeBuffer: 32 << 20);
        var state = StateOf(table);

        var writes = Task.Run(() =>
        {
            for (var i = 0; i < 10_000; i++)
                state.Apply([Put(RocksFolder.KeyOf(7 * i % 4_000), 10_000 + i)], i + 2);
        });
        while (!IndexOf(state).Build(rows: 50) || !writes.IsCompleted)
            IndexOf(state).CatchUp();
        await writes;

        EqualsScan(state);
    }

    [Fact]
    public void A_state_without_the_column_family_can_be_read_and_gets_an_index()
    {
        _folder.Fill(100);
        using (var db = RocksDb.Open(RocksOptions.Of(Options), _folder.State, RocksOptions.Families(Options)))
            db.DropColumnFamily(RocksOptions.IndexName);

        using (var read = RocksTable.OpenToRead(Options))
            Assert.Equal(100, RocksFolder.ReadAll(read).Rows.Count);
        using var table = _folder.Open();
        var state = StateOf(table);

        Assert.Throws<EntryTableException>(() => state.Index.Root(0));
        Assert.Equal(100, Count(Built(state)));
    }

    [Fact]
    public void A_salvaged_state_is_indexed_anew_and_can_forget_its_lost_ranges()
    {
        FillAndIndex(valueSize: 500);
        RocksFolder.Damage(_folder.Rows(), 0.5);
        using var table = _folder.Open(checkBelow: 100 << 20);
        var state = Built(StateOf(table));
        Assert.InRange(Count(state), 900, 999);

        state.ForgetLost();

        using var killed = _folder.Killed();
        using var again = killed.Open();
        Assert.Equal((0, 0), (table.LostRanges, again.LostRanges));
        EqualsScan(StateOf(again));
    }

    [Fact]
    public void Damage_to_the_index_stops_the_state_and_the_next_start_loses_no_row()
    {
        FillAndIndex(valueSize: 4);
        RocksFolder.Damage(RocksFolder.Largest(_folder.State, RocksOptions.IndexName), 0.3);
        using (var damaged = _folder.Open())
        {
            var state = StateOf(damaged);
            Assert.Throws<TableStoppedException>(() => state.Index.Root(0));
            Assert.Throws<TableStoppedException>(() => state.Flush());
        }

        using var table = _folder.Open();

        Assert.Equal((0, 1_000), (table.LostRanges, Count(Built(StateOf(table)))));
    }

    [Fact]
    public void A_fold_does_not_take_a_damaged_digest_for_an_absent_one()
    {
        FillAndIndex(valueSize: 4);
        // The digests follow the branches.
        RocksFolder.Damage(RocksFolder.Largest(_folder.State, RocksOptions.IndexName), 0.9);
        using var table = _folder.Open();
        var state = StateOf(table);
        Assert.Equal(1_000, Count(state));

        state.Apply([.. Enumerable.Range(0, 1_000).Select(i => Put(RocksFolder.KeyOf(i), 2_000))], 2);

        Assert.Throws<TableStoppedException>(() => state.Flush());
    }

    [Theory]
    [InlineData(false, 0, 0.2)]
    [InlineData(true, 1, 1.1)]
    public void The_space_of_purged_rows_is_reclaimed_unless_the_node_stops(bool stops, double least, double most)
    {
        FillAndIndex(valueSize: 1_000);
        using var table = _folder.Open();
        var state = new DirectState(table, 1 << 20) { Stopping = new(stops) };
        var before = table.Size.Bytes;
        state.Apply([.. Enumerable.Range(0, 900).Select(i => Purge(RocksFolder.KeyOf(i), i + 1))], 2);

        Assert.Equal(!stops, state.Reclaim());

        Assert.InRange(table.Size.Bytes, least * before, most * before);
        Assert.Equal(100, Count(state));
        Assert.Null(table.Find(Key.Of(RocksFolder.KeyOf(0))));
    }

    private static DirectState StateOf(RocksTable table) =>
        new(table, flushBytes: 1 << 20);

    private void FillAndIndex(int valueSize)
    {
        _folder.Fill(1_000, valueSize);
        using var table = _folder.Open();
        Built(StateOf(table)).Flush();
    }
}
