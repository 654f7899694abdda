using System.Runtime.InteropServices;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// The native handles of a database. Only <see cref="RocksDatabase.Enter"/> gives them out, and they are valid until
/// <see cref="RocksDatabase.Leave"/>.
/// </summary>
internal sealed class RocksHandles(RocksDb db)
{
    private readonly ColumnFamilyHandle _entries = db.GetDefaultColumnFamily();
    private readonly ColumnFamilyHandle _expiry = db.GetColumnFamily(RocksOptions.ExpiryName);
    private readonly ColumnFamilyHandle _meta = db.GetColumnFamily(RocksOptions.MetaName);

    public RocksDb Db => db;

    public ColumnFamilyHandle this[RocksFamily family] => family switch
    {
        RocksFamily.Entries => _entries,
        RocksFamily.Expiry => _expiry,
        RocksFamily.Meta => _meta,
        _ => db.GetColumnFamily(RocksOptions.IndexName),
    };

    /// <summary>Flushes all column families, whereas <c>RocksDb.Flush</c> covers only the default one.</summary>
    /// <exception cref="RocksDbException">The writes may not be on disk.</exception>
    public void Flush(FlushOptions options)
    {
        IntPtr[] families = [.. Enum.GetValues<RocksFamily>().Select(family => this[family].Handle)];
        Native.Instance.rocksdb_flush_cfs(db.Handle, options.Handle, families, families.Length);
    }

    /// <summary>Closes the database, which must have no user left.</summary>
    /// <param name="lastFlush">Null for a database that is read-only.</param>
    public void Close(FlushOptions? lastFlush)
    {
        try
        {
            if (lastFlush is not null)
                Flush(lastFlush);
        }
        catch (RocksDbException)
        {
            // The disk is full or has failed. The journal still has the unflushed writes.
        }

        db.Dispose();
    }

    /// <summary>
    /// For a database whose files are lost: leaves it idle, but open until the process exits. Closing it would delete
    /// files and rewrite the manifest in whichever folder its path now leads to.
    /// </summary>
    public void Abandon()
    {
        // Keeps the finalizer from closing it.
        _ = GCHandle.Alloc(this);
        db.DisableFileDeletions();
        Native.Instance.rocksdb_cancel_all_background_work(db.Handle, 1);
    }
}
