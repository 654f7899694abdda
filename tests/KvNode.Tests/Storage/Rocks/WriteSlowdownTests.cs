using KvNode.Storage.Rocks;
using RocksDbSharp;

namespace KvNode.Tests.Storage.Rocks;

public sealed class WriteSlowdownTests
{
    private const string Rate = "rocksdb.actual-delayed-write-rate";

    [Theory]
    [InlineData(20, 1)]
    [InlineData(37, 1)]
    [InlineData(38, 2)]
    [InlineData(63, 32)]
    [InlineData(1_000, 32)]
    public void The_rate_falls_with_a_long_backlog(int backlog, int divisor) =>
        Assert.Equal(WriteSlowdown.RateAt(0) / divisor, WriteSlowdown.RateAt(backlog));

    [Fact]
    public void Writes_restore_the_rate_each_time_that_RocksDB_has_lowered_it()
    {
        using var folder = new RocksFolder();
        using var database = new RocksDatabase(new(folder.State, 32 << 20, 1 << 20, CheckBelow: 0, MustExist: false));
        Write(database);
        database.Flush();
        Assert.Equal(1, database.CompactionBacklog);
        var full = WriteSlowdown.RateAt(1);

        for (var round = 0; round < 3; round++)
        {
            // So close to a stop, each recalculation lowers the rate.
            for (var i = 0; i < 4; i++)
                SlowDown(database, stopAt: 2 + i % 2);
            Assert.InRange(database.Number(Rate), 1, full / 2);

            // A write that finds enough credit is not slowed, and corrects nothing.
            for (var i = 0; i < 20 && database.Number(Rate) <= full / 2; i++)
                Write(database);

            Assert.InRange(database.Number(Rate), full - 1, full);
        }
    }

    private static void SlowDown(RocksDatabase database, int stopAt) => database.Change(handles =>
        Native.Instance.rocksdb_set_options_cf(
            handles.Db.Handle, handles[RocksFamily.Entries].Handle, 2,
            ["level0_slowdown_writes_trigger", "level0_stop_writes_trigger"], ["1", $"{stopAt}"]));

    private static void Write(RocksDatabase database)
    {
        using var batch = new RocksBatch(database);
        batch.Put(RocksFamily.Entries, "k"u8, new byte[200_000]);
        batch.Write();
    }
}
