namespace KvCommands.Bulk.Formats;

/// <summary>
/// Reads what <c>etcdctl get --prefix -w json</c> writes: a <c>RangeResponse</c>, with keys and values in Base64. It
/// omits whatever is empty, so an entry may lack its value, and a response its <c>kvs</c>.
/// </summary>
internal static class EtcdInput
{
    private const string Expected = "The input is not the output of 'etcdctl get --prefix -w json'.";

    /// <param name="lacksKeys">Told if the dump is incomplete.</param>
    public static IEnumerable<Item> Read(JsonStream json, Action<string> note, Action<string> lacksKeys)
    {
        // Of several pages, only the last tells whether keys are missing.
        var hasMore = false;
        while (json.Next().Type is var start and not JsonTokenType.None)
        {
            if (start != JsonTokenType.StartObject)
                throw json.Error($"{Expected} Expected one JSON object.");
            hasMore = false;
            while (json.Next().Name is { } name)
            {
                if (name == "kvs")
                {
                    if (json.Next().Type != JsonTokenType.StartArray)
                        throw json.Error($"{Expected} Expected an array in 'kvs'.");
                    foreach (var item in Entries(json, note))
                        yield return item;
                }
                else if (name is not ("header" or "more" or "count"))
                {
                    throw json.Error($"{Expected} Unexpected field {Cells.Quote(name)}.");
                }
                else if (json.Value().ValueKind == JsonValueKind.True && name == "more")
                {
                    hasMore = true;
                }
            }
        }

        if (hasMore)
            lacksKeys("etcd had more keys than this input holds. To get all, run etcdctl without --limit.");
    }

    private static IEnumerable<Item> Entries(JsonStream json, Action<string> note)
    {
        var hasKeys = false;
        var hasValues = false;
        foreach (var item in json.Entries(Parse))
        {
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
