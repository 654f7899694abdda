using System.Numerics;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Finds where a scan can resume after a damaged block. RocksDB does not report where the block ends, but a seek into
/// it fails and a seek past it succeeds. So this class treats keys as numbers, and finds the end by exponential and
/// then binary search.
/// </summary>
internal static class ResumePoint
{
    /// <summary>How much longer than the good keys around it the damaged block's keys may be.</summary>
    private const int MoreBytes = 8;

    /// <param name="open">Creates an iterator. One that has hit damage may end silently at its next seek.</param>
    /// <param name="last">A key before or inside the damage.</param>
    /// <returns>An iterator just past the damage, possibly at the end; null if no seek gets past the damage.</returns>
    public static Iterator? Find(Func<Iterator> open, ReadOnlySpan<byte> last)
    {
        var width = last.Length + MoreBytes;
        while (Search(open, last, width) is { } end)
        {
            // Numbers this short cannot tell keys with a longer common prefix apart, and pass them all at once.
            var needed = LengthOfKeyBefore(open, end) + MoreBytes;
            if (needed <= width)
                return open().Seek(end);
            width = needed;
        }

        return null;
    }

    /// <returns>0 if the damage comes first.</returns>
    private static int LengthOfKeyBefore(Func<Iterator> open, byte[] end)
    {
        using var rows = open();
        rows.SeekForPrev(end);
        return rows.Valid() ? rows.GetKeySpan().Length : 0;
    }

    /// <returns>The first readable position of this many bytes after <paramref name="last"/>.</returns>
    private static byte[]? Search(Func<Iterator> open, ReadOnlySpan<byte> last, int width)
    {
        var bad = new BigInteger(last, isUnsigned: true, isBigEndian: true) << (8 * (width - last.Length));
        var most = (BigInteger.One << (8 * width)) - 1;
        var good = bad;
        for (var step = BigInteger.One; !IsReadable(open, good, width); step <<= 1)
        {
            if (good == most)
                return null;
            bad = good;
            good = BigInteger.Min(good + step, most);
        }

        while (good - bad > 1)
        {
            var middle = (good + bad) >> 1;
            if (IsReadable(open, middle, width))
                good = middle;
            else
                bad = middle;
        }

        return BytesOf(good, width);
    }

    private static bool IsReadable(Func<Iterator> open, BigInteger key, int width)
    {
        using var rows = open();
        rows.Seek(BytesOf(key, width));
        return rows.Valid() || !IsDamaged(rows);
    }

    private static byte[] BytesOf(BigInteger key, int width)
    {
        var bytes = new byte[width];
        var count = key.GetByteCount(isUnsigned: true);
        key.TryWriteBytes(bytes.AsSpan(width - count), out _, isUnsigned: true, isBigEndian: true);
        return bytes;
    }

    private static bool IsDamaged(Iterator rows)
    {
        try
        {
            Native.Instance.rocksdb_iter_get_error(rows.Handle);
            return false;
        }
        catch (RocksDbException e) when (RocksFailure.IsDamage(e))
        {
            return true;
        }
    }
}
