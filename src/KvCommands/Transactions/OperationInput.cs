namespace KvCommands.Transactions;

/// <summary>Reads one operation of a transaction. A <see cref="FormatException"/> is for the user.</summary>
internal static class OperationInput
{
    private const long MaxExactDouble = (1L << 53) - 1;

    private static readonly string[] Conditions = ["ifmatch", "ifnonematch", "ifvalue", "iftext", "ifvaluebase64"];
    private static readonly string[] OfPuts = ["value", "text", "valuebase64", "ttl"];
    private static readonly string[] Known = ["op", "key", "by", "min", "max", .. OfPuts, .. Conditions];

    /// <exception cref="CommandFailure">The key is empty or too long, or a duration is wrong.</exception>
    public static KvOperation Read(JsonElement element)
    {
        var members = new JsonMembers(element);
        // Ignoring a field would lose a misspelled condition.
        if (members.Names.FirstOrDefault(name => !Known.Contains(name)) is { } unknown)
        {
            throw new FormatException(
                $"The field {Cells.Quote(unknown)} is unknown. An operation has op, key, text or valueBase64, by, min, "
                + "max, ttl, and one of ifMatch, ifNoneMatch, ifText and ifValueBase64.");
        }

        var key = Operands.CheckKey(members.Text("key") ?? throw new FormatException("It has no 'key'."));
        return Operation(members, key, ConditionIn(members), ValueMembers.OfPut.Read(members), TtlIn(members));
    }

    private static KvOperation Operation(
        JsonMembers members, string key, KvCondition? condition, byte[]? value, TimeSpan? ttl)
    {
        var by = NumberIn(members, "by");
        var min = BoundIn(members, "min");
        var max = BoundIn(members, "max");
        return members.Text("op") switch
        {
            not ("check" or "get" or "put" or "delete" or "add") =>
                throw new FormatException("'op' must be check, get, put, delete or add."),
            not "put" when value is not null => throw new FormatException("Only a put has 'text' or 'valueBase64'."),
            "add" when condition is not null => throw new FormatException("An add takes no condition."),
            "add" when min > max => throw new FormatException($"'min' is {min}, but must be at most 'max', {max}."),
            "add" => KvOperation.TryIncrement(
                key, by ?? throw new FormatException("An add needs its amount in 'by'."), min, max, ttl),
            _ when (by ?? min ?? max) is not null => throw new FormatException("Only an add has 'by', 'min' or 'max'."),
            "put" => KvOperation.Put(
                key, value ?? throw new FormatException("A put needs 'text' or 'valueBase64'."), ttl, condition),
            _ when ttl is not null => throw new FormatException("Only a put or an add has 'ttl'."),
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
            _ => KvCondition.Value(ValueMembers.OfCondition.Read(members)
                ?? throw new FormatException("Its condition is null. For no condition, omit the field.")),
        };
    }

    /// <summary>Null is refused: a bound that a script failed to read must not be passed.</summary>
    private static long? BoundIn(JsonMembers members, string name) => members.Names.Contains(name)
        ? NumberIn(members, name) ?? throw new FormatException($"'{name}' is null. For no bound, omit the field.")
        : null;

    /// <summary>A fraction or exponent marks a double, so it is taken only where that cannot have rounded.</summary>
    private static long? NumberIn(JsonMembers members, string name)
    {
        if (members.Bytes(name) is not { } text)
            return null;
        if (long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            || (long.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out number)
                && number is >= -MaxExactDouble and <= MaxExactDouble))
            return number;
        throw new FormatException(
            $"'{name}' must be a whole number from {long.MinValue} to {long.MaxValue}, written in digits.");
    }

    /// <summary>A bare number could be seconds or milliseconds. Only 0 means the same in both.</summary>
    private static TimeSpan? TtlIn(JsonMembers members)
    {
        if (members.Bytes("ttl") is not { } bytes)
            return null;
        var text = Encoding.UTF8.GetString(bytes);
        if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var bare))
            return Duration.MillisecondsIn(text) is 0 ? null : Duration.Read("'ttl'", text, Duration.LongestTtl);
        return bare == 0
            ? null
            : throw new FormatException("'ttl' must be positive and have its unit, as in \"60s\" or \"500ms\".");
    }
}
