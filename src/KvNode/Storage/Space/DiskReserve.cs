using KvPlatform;

namespace KvNode.Storage.Space;

/// <summary>
/// Reserves disk space for the next start, so that a node can serve reads on a full disk. To open a database, SQLite
/// must create its shared-memory file, and RocksDB must write a new manifest.
/// </summary>
internal static class DiskReserve
{
    /// <summary>In bytes: 32 KiB for SQLite; for RocksDB some 50 KiB, and 250 bytes for each of its files.</summary>
    public const int Size = 4 << 20;

    public static void Keep(string file)
    {
        try
        {
            using var handle = File.OpenHandle(file, FileMode.OpenOrCreate, FileAccess.Write);
            var has = RandomAccess.GetLength(handle);
            if (has < Size)
                RandomAccess.Write(handle, new byte[Size - has], has);
        }
        catch (IOException)
        {
            // The disk is full, so the file keeps whatever space it got.
        }
    }

    /// <exception cref="IOException">The folder cannot be written.</exception>
    public static void Release(string file) => BusyFiles.Delete(file);
}
