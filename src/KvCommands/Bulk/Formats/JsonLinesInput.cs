namespace KvCommands.Bulk.Formats;

/// <summary>Reads one JSON object a line.</summary>
internal static class JsonLinesInput
{
    /// <summary>The version, which <c>list --json</c> prints, is dropped: the ring gives each put a new one.</summary>
    private static readonly string[] Known = ["key", "value", "valuebase64", "expiresat", "version"];

    public static IEnumerable<Item> Read(InputText text)
    {
        for (var number = 1L; text.NextLine(out var isWhole) is { } line; number++)
        {
            var location = new Location(number);
            if (!isWhole)
            {
                // First the verdict: the line may never end.
                yield return Item.Bad(location, text.TooLong);
                while (!isWhole)
                    text.NextLine(out isWhole);
            }
            else if (line.TrimStart('\uFEFF') is var json && !string.IsNullOrWhiteSpace(json))
            {
                yield return Item.Parse(location, () => Parse(text, location, json));
            }
        }
    }

    private static Item Parse(InputText text, Location location, string line)
    {
        text.CheckDecoded(line);
        using var json = Document(line);
        var members = new JsonMembers(json.RootElement);
        // Ignoring a member would lose a misspelled expiry, or take another program's Base64 for text.
        if (members.Names.FirstOrDefault(name => !Known.Contains(name)) is { } unknown)
        {
            throw new FormatException(
                $"The member {Cells.Quote(unknown)} is unknown. A line has key, value or valueBase64, and expiresAt.");
        }

        var key = members.Text("key") ?? throw new FormatException("It has no 'key'.");
        var value = (members.Bytes("value"), members.Text("valuebase64")) switch
        {
            ({ } plain, null) => plain,
            (null, { } encoded) => Cells.FromBase64(encoded, "value"),
            (null, null) when members.Names.Contains("version") => throw new FormatException(
                "It has a version but no value. If it comes from 'akka-kv list --json', add --values to that command."),
            (null, null) => throw new FormatException("It has neither 'value' nor 'valueBase64'."),
            _ => throw new FormatException("It has both 'value' and 'valueBase64'. Keep one."),
        };
        return new(location, key, value, Cells.ParseTime(members.Text("expiresat") ?? "")) { HasValue = true };
    }

    private static JsonDocument Document(string line)
    {
        try
        {
            return JsonDocument.Parse(line);
        }
        catch (JsonException e)
        {
            var hint = line.TrimStart().StartsWith('{') && !line.Contains('}')
                ? "The input was cut off, or its objects span several lines; 'jq -c .' joins them."
                : JsonMembers.Reason(e);
            throw new FormatException($"{Cells.Quote(line)} is not one JSON object. {hint}", e);
        }
    }
}
