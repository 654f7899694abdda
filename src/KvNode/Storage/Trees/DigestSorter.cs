using System.Buffers;
using System.Buffers.Binary;
using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>
/// Sorts any number of digests by hash, in bounded memory. One byte of the hash picks a file for each digest. A file
/// that is too large to sort in memory is split again, by the next byte. A file is a series of blocks: a length
/// (4 bytes), and that many bytes of <see cref="PackedDigests"/>.
/// </summary>
/// <param name="path">Each file has this path, followed by a dot and its number.</param>
/// <param name="maxFile">The largest file that is sorted in memory, in bytes.</param>
/// <param name="depth">Which byte of the hash picks the file, counted from the highest.</param>
internal sealed class DigestSorter(string path, int maxFile = 4 << 20, int depth = 0)
{
    private const int BlockSize = 16 << 10;

    private readonly ArrayBufferWriter<byte>[] _blocks =
        [.. Enumerable.Range(0, byte.MaxValue + 1).Select(_ => new ArrayBufferWriter<byte>())];

    /// <param name="digest">Its key must not have been added before.</param>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public void Add(EntryStamp digest)
    {
        var number = (byte)(digest.Key.Hash >> (8 * (sizeof(ulong) - 1 - depth)));
        var block = _blocks[number];
        PackedDigests.Pack(digest, block);
        if (block.WrittenCount >= BlockSize)
            Spill(block, PathOf(number));
    }

    /// <summary>
    /// All digests in hash order. Those with the same hash keep the order in which they were added. Each file is
    /// deleted once it is read, so this works only once.
    /// </summary>
    /// <exception cref="IOException">While it is read: a file cannot be read or written.</exception>
    public IEnumerable<EntryStamp> Sorted()
    {
        var digests = new PackedDigests();
        for (var number = 0; number < _blocks.Length; number++)
        {
            var file = new FileInfo(PathOf(number));
            var inner = file.Exists && file.Length > maxFile && depth < sizeof(ulong) - 1
                ? new DigestSorter(file.FullName, maxFile, depth + 1)
                : null;
            digests.Clear();
            foreach (var block in BlocksIn(file).Append(_blocks[number].WrittenMemory))
            {
                digests.Add(block.Span);
                if (inner is null)
                    continue;
                foreach (var digest in digests.Sorted())
                    inner.Add(digest);
                digests.Clear();
            }

            foreach (var digest in inner?.Sorted() ?? digests.Sorted())
                yield return digest;
        }
    }

    private static void Spill(ArrayBufferWriter<byte> block, string file)
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(length, block.WrittenCount);
        using var stream = new FileStream(file, FileMode.Append, FileAccess.Write, FileShare.None, bufferSize: 0);
        stream.Write([.. length, .. block.WrittenSpan]);
        block.ResetWrittenCount();
    }

    private static IEnumerable<ReadOnlyMemory<byte>> BlocksIn(FileInfo file)
    {
        if (!file.Exists)
            yield break;
        using var stream = new FileStream(
            file.FullName, FileMode.Open, FileAccess.Read, FileShare.None, BlockSize, FileOptions.DeleteOnClose);
        var length = new byte[sizeof(int)];
        while (stream.Position < file.Length)
        {
            stream.ReadExactly(length);
            var block = new byte[BinaryPrimitives.ReadInt32BigEndian(length)];
            stream.ReadExactly(block);
            yield return block;
        }
    }

    private string PathOf(int number) => $"{path}.{number}";
}
