namespace KvCommands.Bulk.Formats;

/// <summary>Reads one JSON object a line: an entry, or a page of <c>/v0/keys</c>.</summary>
/// <param name="form">Null if the lines are to tell it.</param>
/// <param name="lacksKeys">Told if a listing is incomplete.</param>
internal sealed class JsonLinesInput(InputText text, ValueForm? form, Action<string> lacksKeys)
{
    private readonly ValueFormChoice _choice = new(Preview(text.Head));
    private readonly Lazy<string?> _layoutAdvice = new(() => JsonLayout.AdviceOn(text));

    /// <summary>Whether one of the first lines has an expiry of the HTTP API, which no range writes.</summary>
    private readonly Lazy<bool> _showsExpiry =
        new(() => Preview(text.Head).Any(line => line["expiresAt"].ValueKind == JsonValueKind.Number));

    private bool _hasMorePages;

    public IEnumerable<Item> Items()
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
                foreach (var item in Parse(location, json))
                    yield return item;
            }
        }

        if (_hasMorePages)
            lacksKeys("The listing has more pages than this input holds. To get all keys, use 'akka-kv export'.");
    }

    private Item[] Parse(Location location, string line)
    {
        try
        {
            text.CheckDecoded(line);
            using var json = Document(line);
            var members = new JsonMembers(json.RootElement);
            if (IsPage(members))
                return EntriesOf(location, members);
            var chosen = form ?? _choice.For(location, members);
            var mayBeOfRange = chosen == ValueForm.Base64 && !_showsExpiry.Value;
            return ValueFormChoice.IsSummary(members)
                ? []
                : [Item.Parse(location, () => JsonEntry.Parse(location, members, chosen, mayBeOfRange))];
        }
        catch (FormatException e)
        {
            return [Item.Bad(location, e.Message)];
        }
    }

    /// <summary>In somebody's own array, without versions, a value such as "test" only looks like Base64.</summary>
    private static bool IsPage(JsonMembers members) => members["entries"].ValueKind == JsonValueKind.Array
        && members.Names.All(name => name is "entries" or "next" or "folders")
        && members["entries"].EnumerateArray().All(entry => ValueFormChoice.HasVersion(new(entry)));

    private Item[] EntriesOf(Location line, JsonMembers page)
    {
        _hasMorePages = page.Has("next");
        if (page["folders"] is { ValueKind: JsonValueKind.Array } folders && folders.GetArrayLength() > 0)
            lacksKeys($"{line}: The keys in the listing's folders are missing. To get them, list without a delimiter.");
        return [.. page["entries"].EnumerateArray().Select((entry, index) =>
        {
            var location = line with { Entry = index + 1 };
            return Item.Parse(
                location, () => JsonEntry.Parse(location, new(entry), ValueForm.Base64, mayBeOfRange: false));
        })];
    }

    private static IEnumerable<JsonMembers> Preview(string head) =>
        head.Split(['\r', '\n', '\uFEFF'], StringSplitOptions.RemoveEmptyEntries).Select(Peek).OfType<JsonMembers>();

    /// <returns>Null for a line that is cut off by the preview, or is bad and will be reported in its turn.</returns>
    private static JsonMembers? Peek(string line)
    {
        try
        {
            using var json = JsonDocument.Parse(Encoding.UTF8.GetBytes(line));
            return new(json.RootElement.Clone());
        }
        catch (Exception e) when (e is JsonException or FormatException)
        {
            return null;
        }
    }

    private JsonDocument Document(string line)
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
            throw new FormatException($"{Cells.Quote(line)} is not one JSON object. {_layoutAdvice.Value ?? hint}", e);
        }
    }
}
