namespace KvCommands.Bulk.Formats;

/// <summary>Reads what <c>consul kv export</c> writes: an array of keys as text, flags, and values in Base64.</summary>
internal static class ConsulInput
{
    /// <param name="isNamed">The user has named the format, and so vouches that the values are Base64.</param>
    public static IEnumerable<Item> Read(JsonStream json, bool isNamed)
    {
        while (json.Next().Type is var start and not JsonTokenType.None)
        {
            if (start != JsonTokenType.StartArray)
                throw json.Error("The input is not the output of 'consul kv export'. Expected one JSON array.");
            foreach (var item in json.Entries((location, members) => Parse(location, members, isNamed)))
                yield return item;
        }
    }

    private static Item Parse(Location location, JsonMembers members, bool isNamed)
    {
        // Consul always writes the flags. In somebody's own array, a value such as "test" only looks like Base64.
        if (!isNamed && !members.Names.Contains("flags"))
        {
            throw new FormatException(
                "It has no 'flags', so the array is not from 'consul kv export'. If its values are Base64, as for "
                + "Consul, add --format consul. If they are text, turn the array into JSON Lines: "
                + "jq -c '.[]' FILE | akka-kv import");
        }

        if (!members.Names.Contains("value"))
            throw new FormatException("It has no 'value'.");
        var key = members.Text("key") ?? "";
        if (key.Contains('\uFFFD'))
        {
            throw new FormatException(
                $"The key {Cells.Quote(key)} has U+FFFD, which Consul writes in place of bytes that are not UTF-8, so "
                + "several keys may look like this one. Rename it in Consul, or store it with 'akka-kv put'.");
        }

        return new(location, key, Cells.FromBase64(members.Text("value") ?? "", "value"))
        {
            Loss = members.IsSet("flags") ? "had Consul flags, which the store does not keep" : null,
        };
    }
}
