namespace KvCommands.Snapshots;

/// <summary>Parses a part's lines. It takes only what a save writes, and so needs less time than an import.</summary>
/// <param name="longestLine">In bytes, without the line break.</param>
internal sealed class PartLines(Stream lines, int longestLine)
{
    private const int BlockSize = 1 << 18;

    private readonly byte[] _buffer = new byte[longestLine + BlockSize];
    private readonly byte[] _unescaped = new byte[longestLine];
    private ReadOnlyMemory<byte> _unread;

    /// <summary>Nothing follows a line that is too long.</summary>
    public IEnumerable<Item> Items()
    {
        for (var number = 1L; TryReadLine(out var line); number++)
        {
            if (line.Length > longestLine)
            {
                yield return Item.Bad(
                    new(number), $"It is longer than the {longestLine:N0} bytes that the manifest allows.");
                yield break;
            }

            yield return ItemOf(new(number), line);
        }
    }

    /// <param name="line">Valid until the next call. One that is too long may be cut off.</param>
    private bool TryReadLine(out ReadOnlyMemory<byte> line)
    {
        var end = _unread.Span.IndexOf((byte)'\n');
        if (end < 0)
        {
            _unread.CopyTo(_buffer);
            var free = _buffer.AsSpan(_unread.Length);
            var count = lines.ReadAtLeast(free, free.Length, throwOnEndOfStream: false);
            _unread = _buffer.AsMemory(0, _unread.Length + count);
            end = _unread.Span.IndexOf((byte)'\n');
        }

        line = end < 0 ? _unread : _unread[..end];
        _unread = end < 0 ? default : _unread[(end + 1)..];
        return end >= 0 || !line.IsEmpty;
    }

    private Item ItemOf(Location location, ReadOnlyMemory<byte> line)
    {
        try
        {
            return Item.Parse(location, () => Parse(location, line.Span));
        }
        catch (JsonException e)
        {
            return Item.Bad(location, $"It is not one JSON object. {JsonMembers.Reason(e)}");
        }
        catch (InvalidOperationException e)
        {
            return Item.Bad(location, $"A string is not valid Unicode. {e.Message}");
        }
    }

    private Item Parse(Location location, ReadOnlySpan<byte> line)
    {
        var json = new Utf8JsonReader(line);
        string? key = null;
        byte[]? value = null;
        string? expiry = null;
        json.Read();
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            if (key is null && TryEnter(ref json, "key"u8))
                key = json.GetString();
            else if (value is null && TryEnter(ref json, "value"u8))
                value = _unescaped[..json.CopyString(_unescaped.AsSpan())];
            else if (value is null && TryEnter(ref json, "valueBase64"u8))
                value = json.GetBytesFromBase64();
            else if (expiry is null && TryEnter(ref json, "expiresAt"u8))
                expiry = json.GetString();
            else
                throw new FormatException($"The member {Cells.Quote(json.GetString()!)} is unknown or repeated.");
        }

        if (key is null || value is null || json.Read())
            throw new FormatException("It is not one JSON object with a key and a value.");
        return new(location, key, value, Cells.ParseTime(expiry ?? "")) { HasValue = true };
    }

    /// <summary>Moves on to the member's string, if the member has this name.</summary>
    private static bool TryEnter(ref Utf8JsonReader json, scoped ReadOnlySpan<byte> name)
    {
        if (!json.ValueSpan.SequenceEqual(name))
            return false;
        if (!json.Read() || json.TokenType != JsonTokenType.String)
            throw new FormatException($"'{Encoding.UTF8.GetString(name)}' must be a string.");
        return true;
    }
}
