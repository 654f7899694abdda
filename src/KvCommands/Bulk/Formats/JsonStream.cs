namespace KvCommands.Bulk.Formats;

/// <summary>Walks a JSON document of any size, and holds only one entry of it.</summary>
/// <remarks>It throws <see cref="InvalidDataException"/>, since nothing after broken JSON can be trusted.</remarks>
internal sealed class JsonStream(InputText text)
{
    private readonly Encoder _encoder = Encoding.UTF8.GetEncoder();
    private readonly char[] _chars = new char[1 << 14];
    private JsonReaderState _state = new(new() { AllowMultipleValues = true });
    private byte[] _bytes = new byte[1 << 17];
    private int _start;
    private int _end;
    private bool _hasEnded;
    private long _line = 1;
    private long _entries;

    /// <summary>Reads one token.</summary>
    /// <returns><see cref="JsonTokenType.None"/> at the end; and the name, if the token is a field's.</returns>
    public (JsonTokenType Type, string? Name) Next()
    {
        var token = Read(wholeValue: false);
        return (token.Type, token.Name);
    }

    /// <summary>Reads a value that is not one of the long arrays.</summary>
    public JsonElement Value() => Read(wholeValue: true).Value;

    /// <summary>Reads the elements of the array that has just begun.</summary>
    public IEnumerable<(Location Location, JsonElement Value)> Elements()
    {
        while (Read(wholeValue: true) is (not JsonTokenType.EndArray, _, var element, var line))
            yield return (new Location(line, ++_entries), element);
    }

    /// <summary>As <see cref="Elements"/>, for an array of entries.</summary>
    public IEnumerable<Item> Entries(Func<Location, JsonMembers, Item> parse)
    {
        foreach (var (location, entry) in Elements())
        {
            yield return Item.Parse(location, () =>
            {
                text.CheckDecoded(entry.GetRawText());
                return parse(location, new(entry));
            });
        }
    }

    public InvalidDataException Error(string problem) => new($"{new Location(_line)}: {problem}");

    private (JsonTokenType Type, string? Name, JsonElement Value, long Line) Read(bool wholeValue)
    {
        try
        {
            for (; ; Fill())
            {
                var reader = new Utf8JsonReader(_bytes.AsSpan(_start, _end - _start), _hasEnded, _state);
                if (!reader.Read())
                {
                    if (_hasEnded)
                        return default;
                    continue;
                }

                var type = reader.TokenType;
                var line = LineAt(reader.TokenStartIndex);
                var name = type == JsonTokenType.PropertyName ? Encoding.UTF8.GetString(reader.ValueSpan) : null;
                JsonElement? value = null;
                if (wholeValue && type != JsonTokenType.EndArray && !JsonElement.TryParseValue(ref reader, out value))
                    continue;
                _line = LineAt(reader.BytesConsumed);
                _state = reader.CurrentState;
                _start += (int)reader.BytesConsumed;
                return (type, name, value ?? default, line);
            }
        }
        catch (JsonException e)
        {
            // JSON that is cut off fails only after the last line break.
            var lastLine = LineAt(_bytes.AsSpan(_start, _end - _start).TrimEnd("\r\n"u8).Length);
            var location = new Location(Math.Min((e.LineNumber + 1) ?? _line, lastLine), _entries + 1);
            throw new InvalidDataException($"{location}: The JSON is broken or cut off. {JsonMembers.Reason(e)}", e);
        }
    }

    private long LineAt(long offset) => _line + _bytes.AsSpan(_start, (int)offset).Count((byte)'\n');

    /// <summary>Doubles what is at hand, so that a long entry is not parsed anew for each block.</summary>
    private void Fill()
    {
        var held = _end - _start;
        if (held > text.MaxRecordSize)
            throw new InvalidDataException($"{new Location(_line, _entries + 1)}: {text.TooLong}");
        var wanted = Math.Min(2L * held, text.MaxRecordSize) + 1;
        var size = wanted + Encoding.UTF8.GetMaxByteCount(_chars.Length);
        var target = size > _bytes.Length ? new byte[size] : _bytes;
        _bytes.AsSpan(_start, held).CopyTo(target);
        _bytes = target;
        _start = 0;
        _end = held;
        while (_end < wanted && !_hasEnded)
        {
            var count = text.Read(_chars);
            _hasEnded = count == 0;
            _end += _encoder.GetBytes(_chars.AsSpan(0, count), _bytes.AsSpan(_end), _hasEnded);
        }
    }
}
