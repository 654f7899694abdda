namespace KvCommands.Bulk.Formats;

/// <summary>An entry as exports, <c>--json</c> and the HTTP API write it.</summary>
internal static class JsonEntry
{
    /// <summary>The version is dropped: the ring gives each put a new one.</summary>
    private static readonly string[] Known = ["key", "value", "valuebase64", "text", "expiresat", "version"];

    /// <param name="mayBeOfRange">False if the rest of the input shows that it has another source.</param>
    /// <exception cref="FormatException">It is no entry; the message says why.</exception>
    public static Item Parse(Location location, JsonMembers members, ValueForm form, bool mayBeOfRange)
    {
        // Ignoring a field would lose a misspelled expiry, or take another program's Base64 for text.
        if (members.Names.FirstOrDefault(name => !IsKnown(name, members)) is { } unknown)
            throw new FormatException($"The field {Cells.Quote(unknown)} is unknown. {AdviceOn(unknown, members)}");

        var key = members.Text("key") ?? throw new FormatException("It has no 'key'.");
        var value = members.OneOf("value", "valueBase64", "text") switch
        {
            null when members.Has("version") => throw new FormatException(
                "It has a version but no value. If it comes from 'akka-kv list --json', add --values to that command. "
                + "If it comes from /v0/keys, add values=1."),
            null => throw new FormatException("It has neither 'value' nor 'valueBase64'."),
            "text" => members.Bytes("text")!,
            "value" when form == ValueForm.Text => members.Bytes("value")!,
            var name => Cells.FromBase64(members.Text(name)!, "value"),
        };
        var isOfRange = mayBeOfRange && HasFieldsOfRange(members);
        return new(location, key, value, ExpiryIn(members))
        {
            HasValue = true,
            Loss = isOfRange ? "may come from a range, which shows no expiry, and will not expire" : null,
            LosesExpiry = isOfRange,
        };
    }

    /// <summary>
    /// An entry of a listing or watch has the same fields if it never expires. Their order proves nothing, since jq
    /// changes it.
    /// </summary>
    private static bool HasFieldsOfRange(JsonMembers members) => ValueFormChoice.HasVersion(members)
        && members.Names.Where(members.Has).All(name => name is "key" or "value" or "text" or "version");

    private static bool IsKnown(string name, JsonMembers members) =>
        Known.Contains(name) || (name is "size" or "status" && ValueFormChoice.HasVersion(members));

    private static string AdviceOn(string unknown, JsonMembers members) => unknown switch
    {
        "event" => InputFormats.WatchAdvice,
        "op" or "operations" => "To apply operations, use 'akka-kv transaction'.",
        "results" => "To import what a batch has read, make each result a line: jq -c '.results[]'.",
        _ => "A line has key, value or valueBase64, and expiresAt."
            + (members.Has("key") || members.Has("value") ? "" : $" {JsonLayout.FlatObjectAdvice}"),
    };

    /// <summary>A number is taken only from the HTTP API, since another program's could count seconds.</summary>
    private static DateTimeOffset? ExpiryIn(JsonMembers members)
    {
        if (members["expiresAt"].ValueKind != JsonValueKind.Number || !ValueFormChoice.HasVersion(members))
            return Cells.ParseTime(members.Text("expiresAt") ?? "");
        return members["expiresAt"].TryGetInt64(out var time)
            && time >= 0 && time <= DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()
                ? DateTimeOffset.FromUnixTimeMilliseconds(time)
                : throw new FormatException("'expiresAt' is not a time in Unix milliseconds.");
    }
}
