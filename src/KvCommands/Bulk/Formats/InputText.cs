using System.IO.Pipelines;

namespace KvCommands.Bulk.Formats;

/// <summary>The decoded text of a file or pipe. Its start can be previewed.</summary>
internal sealed class InputText : TextReader
{
    private const int BlockSize = 1 << 16;

    private readonly StreamReader _reader;
    private readonly MarkingFallback _badBytes = new();
    private readonly char[] _chars = new char[BlockSize];
    private int _start;
    private int _end;
    private bool _hasEnded;

    /// <param name="encoding">See <see cref="InputEncoding.Named"/>; null = UTF-8. A byte-order mark beats it.</param>
    /// <exception cref="InvalidDataException">The input is UTF-16 without a byte-order mark, or no text.</exception>
    public InputText(Stream stream, Encoding? encoding, int maxRecordSize)
    {
        var bytes = PipeReader.Create(stream, new(bufferSize: BlockSize, leaveOpen: true));
        var marking = (Encoding)(InputEncoding.ByMark(bytes) ?? encoding ?? Encoding.UTF8).Clone();
        marking.DecoderFallback = _badBytes;
        _reader = new StreamReader(bytes.AsStream(), marking, detectEncodingFromByteOrderMarks: false, BlockSize / 4);
        MaxRecordSize = maxRecordSize;
        TooLong = $"It is longer than {MaxRecordSize:N0} characters. If that is right, raise --max-line-size.";
        _end = _reader.ReadBlock(_chars);
        _hasEnded = _end < BlockSize;
        IsEmpty = _end == 0;
        while (_start < _end && _chars[_start] == '\uFEFF')
            _start++;
        Head = new string(_chars, _start, _end - _start);
        IsAllInHead = _hasEnded;
        // UTF-16 without a byte-order mark is valid UTF-8, but no format begins like that.
        if (Head is ['\0', ..] or [_, '\0', ..])
            throw Undecodable();
    }

    /// <summary>The first 65,536 characters, which are still to be read.</summary>
    public string Head { get; }

    public bool IsEmpty { get; }

    public bool IsAllInHead { get; }

    /// <summary>The characters that a reader may hold for one record.</summary>
    public int MaxRecordSize { get; }

    /// <summary>The problem of a record beyond <see cref="MaxRecordSize"/>.</summary>
    public string TooLong { get; }

    private string EncodingName => _reader.CurrentEncoding.WebName.ToUpperInvariant();

    /// <param name="text">A part of this input.</param>
    public bool HasBadBytes(ReadOnlySpan<char> text) => _badBytes.IsIn(text);

    /// <exception cref="FormatException">The record had bytes that the encoding does not allow.</exception>
    public void CheckDecoded(ReadOnlySpan<char> record)
    {
        if (HasBadBytes(record))
        {
            throw new FormatException(
                $"It has bytes that are not valid {EncodingName}. Correct them. Only if all of the input has another "
                + "encoding, name that, as in --encoding windows-1252: a wrong one garbles the other lines.");
        }
    }

    /// <summary>For an input in which nothing can be recognized.</summary>
    public InvalidDataException Undecodable() => new(
        $"The input is not valid {EncodingName} text. Save it as UTF-8, or give import its encoding, as in --encoding "
        + "utf-16. Unpack a compressed file first, and save a workbook as CSV.");

    public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

    public override int Read(Span<char> buffer)
    {
        var count = Math.Min(buffer.Length, Available().Length);
        _chars.AsSpan(_start, count).CopyTo(buffer);
        _start += count;
        return count;
    }

    /// <summary>Reads up to LF, CRLF or CR. Of a line that is too long, the rest is left for the next call.</summary>
    /// <returns>Null at the end.</returns>
    public string? NextLine(out bool isWhole)
    {
        StringBuilder? start = null;
        isWhole = true;
        while (Available() is { IsEmpty: false } text)
        {
            var end = text.IndexOfAny('\r', '\n');
            var part = end < 0 ? text : text[..end];
            if ((start?.Length ?? 0) + part.Length > MaxRecordSize)
            {
                _start += part.Length;
                isWhole = false;
                return "";
            }

            if (end >= 0)
            {
                var line = start is null ? part.ToString() : start.Append(part).ToString();
                _start += end + 1;
                if (text[end] == '\r' && Available() is ['\n', ..])
                    _start++;
                return line;
            }

            (start ??= new()).Append(text);
            _start = _end;
        }

        return start?.ToString();
    }

    protected override void Dispose(bool disposing)
    {
        _reader.Dispose();
        base.Dispose(disposing);
    }

    private ReadOnlySpan<char> Available()
    {
        if (_start == _end && !_hasEnded)
        {
            // What a slow pipe has sent is imported without a wait for more.
            (_start, _end) = (0, _reader.Read(_chars, 0, BlockSize));
            _hasEnded = _end == 0;
        }

        return _chars.AsSpan(_start, _end - _start);
    }
}
