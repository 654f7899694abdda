using System.IO.Compression;

namespace KvCommands.Snapshots.Archive;

/// <summary>The content of a <see cref="ChangeFile"/>, which agrees with its trailer.</summary>
internal sealed record ChangeLines(ChangeFile File, ChangeTrailer Trailer, ReadOnlyMemory<byte> Lines)
{
    /// <summary>A full file, one more line, and the trailer.</summary>
    public const int MaxLength = (2 * SnapshotPart.FullLength) + SnapshotManifest.MaxLine;

    /// <param name="buffer">Holds the result's lines, until it is used again.</param>
    /// <exception cref="FormatException">Its message follows the file's name.</exception>
    public static ChangeLines Unpack(string id, ChangeFile file, byte[] packed, MemoryStream buffer)
    {
        try
        {
            var text = Decompress(packed, buffer);
            var lines = text[..(text.Span.TrimEnd((byte)'\n').LastIndexOf((byte)'\n') + 1)];
            var trailer = ChangeTrailer.Parse(text.Span[lines.Length..]);
            if (trailer.Sha256 != SnapshotPart.ChecksumOf(lines.Span) || trailer.Lines != lines.Span.Count((byte)'\n'))
                throw new FormatException("is damaged: its lines differ from the SHA-256 and count in its last line.");
            if (trailer.File != $"{id}/{file.Name}")
                throw new FormatException($"was written under another name, {Cells.Quote(trailer.File)}.");
            var isWhole = KvVersion.TryParse(trailer.HighestVersion, out _)
                && (file.Point is null || trailer is { CompleteUntil: not null, Corrections: not null });
            return isWhole ? new(file, trailer, lines) : throw new FormatException("has a damaged last line.");
        }
        catch (Exception e) when (e is InvalidDataException or JsonException)
        {
            throw new FormatException("is damaged or cut off.", e);
        }
        catch (NotSupportedException e)
        {
            throw new FormatException(e.Message, e);
        }
    }

    /// <summary>The changes and corrections of the wanted keys, in the order of their lines.</summary>
    /// <exception cref="FormatException">Its message follows the file's name.</exception>
    public List<Change> Changes(Func<string, bool> isWanted)
    {
        var changes = new List<Change>();
        try
        {
            foreach (var range in Lines.Span.Split((byte)'\n'))
            {
                if (Lines.Span[range] is [_, ..] line && isWanted(Change.KeyIn(line)))
                    changes.Add(Change.Parse(line));
            }
        }
        catch (Exception e) when (e is JsonException or FormatException or InvalidOperationException)
        {
            throw new FormatException($"has a bad line. {e.Message}", e);
        }

        return changes;
    }

    private static ReadOnlyMemory<byte> Decompress(byte[] packed, MemoryStream buffer)
    {
        using var gzip = new GZipStream(new MemoryStream(packed), CompressionMode.Decompress);
        buffer.SetLength(0);
        Span<byte> block = stackalloc byte[1 << 14];
        while (gzip.Read(block) is var count and > 0)
        {
            if (buffer.Length + count > MaxLength)
                throw new FormatException($"holds more than {MaxLength:N0} bytes, which no follower writes.");
            buffer.Write(block[..count]);
        }

        return buffer.GetBuffer().AsMemory(0, (int)buffer.Length);
    }
}
