using System.Globalization;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Sets the rate of writes by the backlog of compactions. Left alone, RocksDB takes a fifth off the rate whenever a
/// column family's backlog has not shrunk, several times for each flush, down to 16 KiB a second (<c>SetupDelay</c> in
/// its column_family.cc). So one long compaction would all but stop the writes. Thread-safe.
/// </summary>
internal sealed class WriteSlowdown
{
    /// <summary>How many flushes of a column family wait for a compaction.</summary>
    public const string BacklogProperty = "rocksdb.num-files-at-level0";

    /// <summary>
    /// Bytes a second that may be written once 20 flushes wait. RocksDB's default, 16 MiB, is more than a node on slow
    /// cores takes anyway, so it would slow nothing there until writes stop.
    /// </summary>
    private const long FirstRate = 4 << 20;

    /// <summary>RocksDB also charges the attempt with which <see cref="RocksWrites"/> declines to wait.</summary>
    private const int ChargesPerWrite = 2;

    /// <summary>Beyond this many waiting flushes, the disk cannot even keep up with the first rate.</summary>
    private const int LongBacklog = 32;

    private const int FlushesPerHalving = 6;
    private const int MaxHalvings = 5;

    private int _changes;

    /// <summary>The <c>delayed_write_rate</c> for this many waiting flushes.</summary>
    public static long RateAt(long backlog) =>
        (ChargesPerWrite * FirstRate) >> (int)Math.Clamp((backlog - LongBacklog) / FlushesPerHalving, 0, MaxHalvings);

    /// <summary>Tolerates one step of RocksDB's, since each change writes a file of options.</summary>
    public void Correct(RocksDb db, long backlog)
    {
        var actual = long.Parse(db.GetProperty("rocksdb.actual-delayed-write-rate"), CultureInfo.InvariantCulture);
        var wanted = RateAt(backlog);
        if (actual == 0 || (actual >= wanted * 3 / 4 && actual <= wanted))
            return;
        // RocksDB ignores an option that is set to the value it has.
        var rate = wanted - (Interlocked.Increment(ref _changes) & 1);
        try
        {
            Native.Instance.rocksdb_set_db_options(
                db.Handle, 1, ["delayed_write_rate"], [rate.ToString(CultureInfo.InvariantCulture)]);
        }
        catch (RocksDbException e) when (e.Message.StartsWith("IO error", StringComparison.Ordinal))
        {
            // The rate is in force. Only the file of options is missing, which no node reads, and RocksDB logs that.
        }
    }
}
