namespace KvCommands.Bulk.Formats;

/// <summary>One record of an input: an entry, or the reason why it is none.</summary>
internal sealed record Item(Location Location, string Key, byte[] Value, DateTimeOffset? ExpiresAt = null)
{
    private const int MaxKeySize = Operands.MaxKeySize;

    /// <summary>Why the record cannot be imported; null if it can.</summary>
    public string? Problem { get; private init; }

    /// <summary>What the source keeps with this entry and the store cannot, as a sentence's end.</summary>
    public string? Loss { get; init; }

    /// <summary>Whether the <see cref="Loss"/> is an expiry, which needs the user's consent.</summary>
    public bool LosesExpiry { get; init; }

    /// <summary>False if it is empty in a format where a value that was left out looks the same.</summary>
    public bool HasValue { get; init; } = Value.Length > 0;

    public bool IsExpiredAt(DateTimeOffset now) => ExpiresAt <= now;

    public static Item Bad(Location location, string problem) => new(location, "", []) { Problem = problem };

    /// <summary>Runs a parser, whose <see cref="FormatException"/> makes the record a bad one.</summary>
    public static Item Parse(Location location, Func<Item> parse)
    {
        try
        {
            var item = parse();
            return Cells.Utf8.GetByteCount(item.Key) switch
            {
                0 => Bad(location, "The key is empty."),
                > MaxKeySize and var size => Bad(location, $"The key has {size} bytes; the limit is {MaxKeySize}."),
                _ => item,
            };
        }
        catch (FormatException e)
        {
            return Bad(location, e.Message);
        }
    }
}

/// <summary>Where a record begins.</summary>
/// <param name="Line">From 1, as an editor counts.</param>
/// <param name="Entry">From 1, in formats that put many entries on one line; otherwise 0.</param>
internal readonly record struct Location(long Line, long Entry = 0)
{
    public override string ToString() => Entry == 0 ? $"Line {Line}" : $"Line {Line}, entry {Entry}";
}
