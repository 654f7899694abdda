namespace KvCommands.Bulk.Formats;

/// <summary>
/// Reads what <c>etcdctl get --prefix -w json</c> writes: a <c>RangeResponse</c>, with keys and values in Base64. It
/// omits whatever is empty, so an entry may lack its value, and a response its <c>kvs</c>.
/// </summary>
internal static class EtcdInput
{
    private const string Expected = "The input is not the output of 'etcdctl get --prefix -w json'.";
    private const string Incomplete = "etcd had more keys than this input holds.";

    /// <param name="lacksKeys">Told if the dump is incomplete.</param>
    public static IEnumerable<Item> Read(JsonStream json, Action<string> note, Action<string> lacksKeys)
    {
        EtcdPage? previous = null;
        var hasGap = false;
        while (json.Next().Type is var start and not JsonTokenType.None)
        {
            if (start != JsonTokenType.StartObject)
                throw json.Error($"{Expected} Expected one JSON object.");
            var page = new EtcdPage();
            foreach (var item in Response(json, page, note))
                yield return item;
            if (!hasGap && previous is { HasMore: true } && !page.Continues(previous))
            {
                hasGap = true;
                lacksKeys($"{Incomplete} A response has 'more', and the 'count' of the next does not show that it has "
                    + "the rest. To get all, run etcdctl without --limit, or read all pages with the same --rev.");
            }

            previous = page;
        }

        if (!hasGap && previous is { HasMore: true })
            lacksKeys($"{Incomplete} To get all, run etcdctl without --limit.");
    }

    private static IEnumerable<Item> Response(JsonStream json, EtcdPage page, Action<string> note)
    {
        while (json.Next().Name is { } name)
        {
            switch (name)
            {
                case "kvs":
                    if (json.Next().Type != JsonTokenType.StartArray)
                        throw json.Error($"{Expected} Expected an array in 'kvs'.");
                    foreach (var item in Entries(json, page, note))
                        yield return item;
                    break;
                case "more":
                    page.HasMore = json.Value().ValueKind == JsonValueKind.True;
                    break;
                case "count":
                    // etcd's HTTP gateway puts its numbers in quotes.
                    var text = json.Value().GetRawText().Trim('"');
                    page.Count = long.TryParse(text, CultureInfo.InvariantCulture, out var count) ? count : null;
                    break;
                case "header":
                    json.Value();
                    break;
                default:
                    throw json.Error($"{Expected} Unexpected field {Cells.Quote(name)}.");
            }
        }
    }

    private static IEnumerable<Item> Entries(JsonStream json, EtcdPage page, Action<string> note)
    {
        var hasKeys = false;
        var hasValues = false;
        // A bad item has no key, but a page may begin with it again.
        string? key = null;
        var items = json.Entries((location, members) =>
        {
            key = members.Text("key");
            return Parse(location, members);
        });
        foreach (var item in items)
        {
            page.Add(key);
            key = null;
            hasKeys = hasKeys || item.Problem is null;
            hasValues = hasValues || item.Value.Length > 0;
            yield return item;
        }

        if (hasKeys && !hasValues)
            note("Every value in this input is empty. If etcdctl ran with --keys-only, import again without that.");
    }

    private static Item Parse(Location location, JsonMembers members) => new(
        location,
        Cells.KeyOf(Cells.FromBase64(members.Text("key") ?? "", "key")),
        Cells.FromBase64(members.Text("value") ?? "", "value"))
    {
        Loss = members.IsSet("lease") ? "had an etcd lease of unknown length, and will not expire" : null,
        LosesExpiry = members.IsSet("lease"),
    };
}
