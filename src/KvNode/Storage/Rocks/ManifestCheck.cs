using System.Buffers.Binary;
using KvPlatform;

namespace KvNode.Storage.Rocks;

/// <summary>
/// RocksDB reads a manifest for ever if damage has given a record one of the types of a recycled log: it rejects that
/// header without moving on. So this walks the headers first (RocksDB's <c>db/log_format.h</c>), and leaves all other
/// damage to RocksDB.
/// </summary>
internal static class ManifestCheck
{
    /// <summary>No record crosses the end of a block.</summary>
    private const int BlockSize = 32 << 10;

    /// <summary>A checksum of 4 bytes, a length of 2, and the type.</summary>
    private const int HeaderSize = 7;

    /// <param name="place">The state's name in the message.</param>
    /// <exception cref="TableDamagedException">Opening the folder would never end.</exception>
    public static void ThrowIfEndless(string folder, string place)
    {
        if (FindRecycled(folder) is var (name, offset))
        {
            throw new TableDamagedException(
                $"{place} is damaged: the record at byte {offset} of {name} has an invalid type. {RocksFailure.Cure}");
        }
    }

    private static (string Name, long Offset)? FindRecycled(string folder)
    {
        try
        {
            var name = BusyFiles.ReadText(Path.Combine(folder, "CURRENT")).Trim();
            using var file = BusyFiles.OpenRead(Path.Combine(folder, name));
            var block = new byte[BlockSize];
            while (file.ReadAtLeast(block, BlockSize, throwOnEndOfStream: false) is > 0 and var length)
            {
                if (FindRecycled(block.AsSpan(0, length)) is { } offset)
                    return (name, file.Position - length + offset);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The state is new, or RocksDB will say what is wrong with these files.
        }

        return null;
    }

    private static int? FindRecycled(ReadOnlySpan<byte> block)
    {
        for (var offset = 0; offset + HeaderSize <= block.Length;)
        {
            var length = BinaryPrimitives.ReadUInt16LittleEndian(block[(offset + 4)..]);
            var type = block[offset + 6];
            if (type is (>= 5 and <= 8) or 11 or 131)
                return offset;
            // RocksDB takes this for unwritten space, and skips the rest of the block.
            if (type == 0 && length == 0)
                break;
            offset += HeaderSize + length;
        }

        return null;
    }
}
