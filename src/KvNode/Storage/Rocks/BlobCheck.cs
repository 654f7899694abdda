namespace KvNode.Storage.Rocks;

/// <summary>RocksDB looks at blob files neither when it opens a database nor when it verifies its checksums.</summary>
internal static class BlobCheck
{
    /// <summary>For a database just opened for writing, which has deleted the files that it does not need.</summary>
    /// <exception cref="TableDamagedException">A blob file is missing or cut short.</exception>
    public static void ThrowIfIncomplete(RocksDatabase database)
    {
        // In this order, because a compaction may drop a file meanwhile.
        var found = new DirectoryInfo(database.Place).GetFiles("*.blob").Sum(file => file.Exists ? file.Length : 0);
        var expected = database.Number("rocksdb.live-blob-file-size");
        if (found < expected)
        {
            throw new TableDamagedException(
                $"{database.Place} is damaged: its *.blob files hold {found:N0} bytes instead of {expected:N0}, so one "
                + $"is missing or cut short. {RocksFailure.Cure}");
        }
    }

    /// <summary>Reads every live blob, which verifies its checksum.</summary>
    /// <exception cref="EntryTableException">The files cannot be read.</exception>
    public static bool AreWhole(RocksDatabase database)
    {
        if (database.Number("rocksdb.num-blob-files") == 0)
            return true;
        using var rows = new RocksCursor(database, RocksTable.FirstKey, to: null, lost: []);
        try
        {
            while (rows.Next() is not null)
            {
                // Reading is the check.
            }

            return true;
        }
        catch (EntryDamagedException)
        {
            return false;
        }
    }
}
