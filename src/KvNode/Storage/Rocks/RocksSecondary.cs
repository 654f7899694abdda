using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Opens a state that another process may be writing, as a secondary instance: RocksDB leaves a read-only instance
/// undefined then. A secondary has a catch. If a file of the manifest is missing or cut short, it reports nothing, and
/// shows an older version of that column family, or an empty one. Both causes of that are ruled out here.
/// </summary>
internal static class RocksSecondary
{
    /// <summary>A catch-up takes milliseconds, and a busy node changes its files about once a second.</summary>
    private const int CatchUps = 100;

    /// <param name="scratch">An empty folder, which the caller deletes after closing the database.</param>
    /// <exception cref="RocksDbException">A file is damaged, or the writer has just replaced one.</exception>
    /// <exception cref="EntryTableException">The files cannot be read, or never stand still.</exception>
    public static RocksDb Open(DbOptions options, ColumnFamilies families, string folder, string scratch)
    {
        RocksDb? db = null;
        try
        {
            // A read-only instance does report the files that damage has taken.
            using (var frozen = new FrozenState(folder, Path.Combine(scratch, "links")))
                RocksDb.OpenReadOnly(options, frozen.Make(), families, false).Dispose();
            db = RocksDb.OpenAsSecondary(options, folder, Path.Combine(scratch, "log"), families);
            CatchUp(db, folder);
            return db;
        }
        catch (Exception e)
        {
            db?.Dispose();
            if (e is IOException and not EntryTableException)
                throw new EntryTableException($"cannot read {folder}: {e.Message}", e);
            throw;
        }
    }

    /// <summary>
    /// The writer deletes a file only after its manifest has dropped it. So a catch-up during which the manifest stays
    /// the same has found all files.
    /// </summary>
    private static void CatchUp(RocksDb db, string folder)
    {
        for (var attempt = 0; attempt < CatchUps; attempt++)
        {
            var before = FrozenState.ManifestOf(folder);
            var length = before.Length;
            db.TryCatchUpWithPrimary();
            var after = FrozenState.ManifestOf(folder);
            if (after.Name == before.Name && after.Length == length)
                return;
        }

        throw new EntryTableException($"{folder} is changing too fast to be opened: use 'pbm kv backup'");
    }
}
