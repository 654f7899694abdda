using System.IO.Compression;

namespace KvCommands.Snapshots;

/// <summary>Collects the lines of a part, and compresses them. Its memory serves one part after another.</summary>
/// <param name="capacity">The bytes of lines to expect.</param>
internal sealed class PartBuffer(int capacity) : IDisposable
{
    /// <summary>Longer than gzip's window of 32 KiB, so that a sample shows the repeats that gzip can use.</summary>
    private const int SampleLength = 48 << 10;

    private const int SampleInterval = 2 << 20;

    /// <summary>The search for repeats has to save this share of a sample.</summary>
    private const double MinSaving = 0.03;

    /// <summary>The default level makes JSON only a tenth smaller, and takes much longer.</summary>
    private static readonly ZLibCompressionOptions WithSearch = new() { CompressionLevel = 2 };

    /// <summary>Base64 of random bytes has no repeats, and the search for them is gzip's worst case.</summary>
    private static readonly ZLibCompressionOptions WithoutSearch =
        new() { CompressionLevel = 2, CompressionStrategy = ZLibCompressionStrategy.HuffmanOnly };

    private readonly MemoryStream _lines = new(capacity);
    private readonly MemoryStream _packed = new(capacity);

    public void Write(ReadOnlySpan<byte> lines) => _lines.Write(lines);

    /// <summary>Takes out all lines as a gzip file, which is valid until the next call.</summary>
    public ArraySegment<byte> Pack()
    {
        var lines = _lines.GetBuffer().AsSpan(0, (int)_lines.Length);
        var content = Compress(lines, HasRepeats(lines) ? WithSearch : WithoutSearch);
        _lines.SetLength(0);
        return content;
    }

    public void Dispose()
    {
        _lines.Dispose();
        _packed.Dispose();
    }

    private bool HasRepeats(ReadOnlySpan<byte> lines)
    {
        for (var start = 0; start < lines.Length; start += SampleInterval)
        {
            var sample = lines.Slice(start, Math.Min(SampleLength, lines.Length - start));
            if (Compress(sample, WithSearch).Count < (1 - MinSaving) * Compress(sample, WithoutSearch).Count)
                return true;
        }

        return false;
    }

    private ArraySegment<byte> Compress(ReadOnlySpan<byte> lines, ZLibCompressionOptions options)
    {
        _packed.SetLength(0);
        using (var gzip = new GZipStream(_packed, options, leaveOpen: true))
            gzip.Write(lines);
        return new(_packed.GetBuffer(), 0, (int)_packed.Length);
    }
}
