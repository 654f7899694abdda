namespace KvCommands.Bulk.Formats;

/// <summary>The decoded text of a file or pipe. It ends with a line break, and its start can be previewed.</summary>
internal sealed class InputText : TextReader
{
    private const int BlockSize = 1 << 16;

    private readonly Stream _stream;
    private readonly Stream? _copy;
    private readonly Encoding _encoding;
    private readonly Decoder _decoder;
    private readonly Decoder _strictDecoder;
    private readonly byte[] _bytes = new byte[BlockSize];
    private readonly char[] _chars;
    private int _start;
    private int _end;
    private bool _hasEnded;
    private bool _hasBadBytes;

    /// <param name="copy">Gets each byte that is read.</param>
    /// <exception cref="InvalidDataException">The input is no text.</exception>
    public InputText(Stream stream, Encoding? chosen, int maxRecordSize, Stream? copy = null)
    {
        _stream = stream;
        _copy = copy;
        MaxRecordSize = maxRecordSize;
        TooLong = $"It is longer than {MaxRecordSize:N0} characters. If that is right, raise --max-line-size.";
        var count = stream.ReadAtLeast(_bytes, BlockSize, throwOnEndOfStream: false);
        _encoding = InputEncoding.Detect(_bytes.AsSpan(0, count), chosen);
        _decoder = _encoding.GetDecoder();
        _strictDecoder = InputEncoding.Strict(_encoding).GetDecoder();
        _chars = new char[_encoding.GetMaxCharCount(BlockSize) + 8];
        Decode(count, isLast: count < BlockSize);
        while (_start < _end && _chars[_start] == '\uFEFF')
            _start++;
        Head = new string(_chars, _start, _end - _start);
        IsAllInHead = _hasEnded;
    }

    /// <summary>The first 64 KiB, which are still to be read.</summary>
    public string Head { get; }

    public bool IsAllInHead { get; }

    /// <summary>The characters that a reader may hold for one record.</summary>
    public int MaxRecordSize { get; }

    public long BytesRead { get; private set; }

    /// <summary>The problem of a record beyond <see cref="MaxRecordSize"/>.</summary>
    public string TooLong { get; }

    /// <summary>In an input without bad bytes, their mark is a character like any other.</summary>
    public bool IsUndecodable(ReadOnlySpan<char> text) => _hasBadBytes && text.Contains(InputEncoding.Undecodable);

    /// <exception cref="FormatException">A part of the text was not in the input's encoding.</exception>
    public void CheckDecoded(ReadOnlySpan<char> text)
    {
        if (IsUndecodable(text))
        {
            throw new FormatException(
                $"It is not valid {_encoding.WebName.ToUpperInvariant()}. Save the file as UTF-8, or name its "
                + "encoding, as in --encoding windows-1252.");
        }
    }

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

    private ReadOnlySpan<char> Available()
    {
        while (_start == _end && !_hasEnded)
        {
            var count = _stream.Read(_bytes);
            Decode(count, isLast: count == 0);
        }

        return _chars.AsSpan(_start, _end - _start);
    }

    private bool IsValid(int count, bool isLast)
    {
        try
        {
            _strictDecoder.GetChars(_bytes.AsSpan(0, count), _chars, isLast);
            return true;
        }
        catch (DecoderFallbackException)
        {
            return false;
        }
    }

    private void Decode(int count, bool isLast)
    {
        _copy?.Write(_bytes, 0, count);
        BytesRead += count;
        _hasBadBytes = _hasBadBytes || !IsValid(count, isLast);
        _start = 0;
        _end = _decoder.GetChars(_bytes.AsSpan(0, count), _chars, isLast);
        _hasEnded = isLast;
        // Without it, CsvHelper takes an open field that ends with an escaped quote for a closed one.
        if (isLast)
            _chars[_end++] = '\n';
    }
}
