namespace KvCommands.Bulk.Formats;

/// <summary>Finds the encoding of an input.</summary>
internal static class InputEncoding
{
    /// <summary>
    /// Stands for bytes that cannot be decoded, so that the reader can name their line. It is a noncharacter, which
    /// export always escapes.
    /// </summary>
    public const char Undecodable = '\uFFFF';

    private static readonly DecoderFallback Marking = new DecoderReplacementFallback(Undecodable.ToString());

    /// <exception cref="ArgumentException">There is no such encoding.</exception>
    public static Encoding Named(string name)
    {
        try
        {
            return CodePagesEncodingProvider.Instance.GetEncoding(name, EncoderFallback.ExceptionFallback, Marking)
                ?? Encoding.GetEncoding(name, EncoderFallback.ExceptionFallback, Marking);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            throw new ArgumentException(
                $"There is no encoding {Cells.Quote(name)}. Examples are utf-8, windows-1252 and shift_jis.", e);
        }
    }

    /// <summary>A copy that throws at bytes that it cannot decode.</summary>
    public static Encoding Strict(Encoding encoding)
    {
        var strict = (Encoding)encoding.Clone();
        strict.DecoderFallback = DecoderFallback.ExceptionFallback;
        return strict;
    }

    /// <summary>A byte-order mark beats <paramref name="chosen"/>.</summary>
    /// <exception cref="InvalidDataException">The input is no text.</exception>
    public static Encoding Detect(ReadOnlySpan<byte> start, Encoding? chosen) => start switch
    {
        [0xEF, 0xBB, 0xBF, ..] => Named("utf-8"),
        [0xFF, 0xFE, 0, 0, ..] => Named("utf-32"),
        [0, 0, 0xFE, 0xFF, ..] => Named("utf-32BE"),
        [0xFF, 0xFE, ..] => Named("utf-16"),
        [0xFE, 0xFF, ..] => Named("utf-16BE"),
        [0x1F, 0x8B, ..] or [0x28, 0xB5, 0x2F, 0xFD, ..] or [0xFD, 0x37, 0x7A, 0x58, ..] =>
            throw new InvalidDataException(
                "The input is compressed. Unpack it, or pipe it in, as in: zcat FILE | akka-kv import"),
        [0x50, 0x4B, 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..] => throw new InvalidDataException(
            "The input is a workbook or a ZIP archive. Save the sheet as CSV, or unpack the archive."),
        _ when chosen is not null => chosen,
        [not 0, 0, not 0, 0, ..] => Named("utf-16"),
        [0, not 0, 0, not 0, ..] => Named("utf-16BE"),
        _ => Named("utf-8"),
    };
}
