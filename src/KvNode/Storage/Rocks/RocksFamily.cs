namespace KvNode.Storage.Rocks;

/// <summary>The column families of a node's state.</summary>
internal enum RocksFamily
{
    /// <summary>Key -> the entry's stored form.</summary>
    Entries,

    /// <summary>See <see cref="ExpiryIndex"/> and <see cref="RowHeaders"/>.</summary>
    Expiry,

    /// <summary>See <see cref="RocksMeta"/>.</summary>
    Meta,

    /// <summary>See <see cref="IndexRows"/>. A read-only database opens it only on request.</summary>
    Index,
}
