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
}
