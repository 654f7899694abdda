namespace KvCommands.Transactions;

/// <summary>Reads one operation of a transaction. A <see cref="FormatException"/> is for the user.</summary>
internal static class OperationInput
{
    private static readonly string[] Conditions = ["ifmatch", "ifnonematch", "ifvalue", "iftext"];
    private static readonly string[] OfPuts = ["value", "text", "ttl"];
    private static readonly string[] Known = ["op", "key", .. OfPuts, .. Conditions];

    /// <exception cref="CommandFailure">The key is empty or too long.</exception>
    public static KvOperation Read(JsonElement element)
    {
        var members = new JsonMembers(element);
        if (element.GetRawText().Contains(InputEncoding.Undecodable))
            throw new FormatException("It is not valid Unicode. Save the file as UTF-8.");
        // Ignoring a member would lose a misspelled condition.
        if (members.Names.FirstOrDefault(name => !Known.Contains(name)) is { } unknown)
        {
            throw new FormatException(
                $"The member {Cells.Quote(unknown)} is unknown. An operation has op, key, value or text, ttl, and "
                + "one of ifMatch, ifNoneMatch, ifValue and ifText.");
        }

        var key = Operands.CheckKey(members.Text("key") ?? throw new FormatException("It has no 'key'."));
        return Operation(members, key, ConditionIn(members));
    }

    private static KvOperation Operation(JsonMembers members, string key, KvCondition? condition)
    {
        var (value, ttl) = (ValueIn(members, "value", "text"), TtlIn(members));
        return members.Text("op") switch
        {
            "put" => KvOperation.Put(
                key, value ?? throw new FormatException("A put needs 'value' or 'text'."), ttl, condition),
            not ("check" or "get" or "delete") => throw new FormatException("'op' must be check, get, put or delete."),
            _ when value is not null || ttl is not null => throw new FormatException("Only a put has a value or ttl."),
            "check" => KvOperation.Check(key, condition ?? throw new FormatException("A check needs a condition.")),
            "get" => condition is null ? KvOperation.Get(key) : KvOperation.Get(key, condition),
            _ => KvOperation.Delete(key, condition),
        };
    }

    /// <summary>Null is refused: a version that a script failed to read must not make a write unconditional.</summary>
    private static KvCondition? ConditionIn(JsonMembers members)
    {
        List<string> names = [.. members.Names.Intersect(Conditions)];
        if (names.Count > 1)
            throw new FormatException("It has several conditions. Keep one.");
        return names.FirstOrDefault() switch
        {
            null => null,
            "ifmatch" when members.Text("ifmatch") == "*" => KvCondition.Present,
            "ifmatch" => KvVersion.TryParse(members.Text("ifmatch"), out var version)
                ? KvCondition.Version(version)
                : throw new FormatException("'ifMatch' must be * or the 16 hexadecimal digits that get --json prints."),
            "ifnonematch" => members.Text("ifnonematch") == "*"
                ? KvCondition.Absent
                : throw new FormatException("'ifNoneMatch' must be *."),
            _ => KvCondition.Value(ValueIn(members, "ifvalue", "iftext")
                ?? throw new FormatException("Its condition is null. For no condition, omit the member.")),
        };
    }

    private static byte[]? ValueIn(JsonMembers members, string base64, string text) =>
        (members.Text(base64), members.Bytes(text)) switch
        {
            (null, var plain) => plain,
            ({ } encoded, null) => Cells.FromBase64(encoded, "value"),
            _ => throw new FormatException("It has both 'value' and 'text'. Keep one."),
        };

    private static TimeSpan? TtlIn(JsonMembers members)
    {
        if (members.Bytes("ttl") is not { } number)
            return null;
        var longest = (long)Duration.LongestTtl.TotalMilliseconds;
        if (!long.TryParse(number, NumberStyles.Float, CultureInfo.InvariantCulture, out var ttl)
            || ttl < 0 || ttl > longest)
            throw new FormatException($"'ttl' must be a whole number of milliseconds, from 0 to {longest}.");
        return ttl == 0 ? null : TimeSpan.FromMilliseconds(ttl);
    }
}
