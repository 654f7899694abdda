using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Writes batches without RocksDB's log. While RocksDB has stopped writes, they wait here: one that waits in its queue
/// would block the very flush that <see cref="BackgroundErrors"/> requests to end the stop.
/// </summary>
internal sealed class RocksWrites
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    private readonly WriteOptions _throttled = new WriteOptions().DisableWal(1);
    private readonly WriteOptions _atOnce = new WriteOptions().DisableWal(1);
    private readonly BackgroundErrors _errors;
    private readonly Func<long> _backlog;
    private readonly WriteSlowdown _slowdown = new();

    public RocksWrites(BackgroundErrors errors, Func<long> backlog)
    {
        _errors = errors;
        _backlog = backlog;
        Native.Instance.rocksdb_writeoptions_set_no_slowdown(_atOnce.Handle, 1);
    }

    /// <exception cref="RocksDbException">Nothing was written.</exception>
    /// <exception cref="EntryTableException">Likewise, for lack of file descriptors.</exception>
    public void Write(RocksDb db, WriteBatch batch)
    {
        while (!TryAtOnce(db, batch))
        {
            _slowdown.Correct(db, _backlog());
            if (WaitWhileStopped(db))
            {
                db.Write(batch, _throttled);
                return;
            }

            if (_errors.LacksDescriptors)
                throw new EntryTableException("the state cannot be flushed: too many open files");
        }
    }

    private static bool WaitWhileStopped(RocksDb db) =>
        SpinWait.SpinUntil(() => db.GetProperty("rocksdb.is-write-stopped") == "0", RetryInterval);

    private bool TryAtOnce(RocksDb db, WriteBatch batch)
    {
        try
        {
            db.Write(batch, _atOnce);
            return true;
        }
        catch (RocksDbException e) when (e.Message.StartsWith("Result incomplete", StringComparison.Ordinal))
        {
            return false;
        }
    }
}
