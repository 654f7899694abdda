using System.Text;
using System.Text.Json;

namespace KvHttp.Batches;

/// <summary>Converts the reader's current token, or throws a <see cref="BatchException"/>.</summary>
internal static class MemberValues
{
    /// <summary>No valid text is longer than a key with every byte escaped.</summary>
    private const int MaxText = 6 * Key.MaxBytes;

    private const long MaxExactDouble = (1L << 53) - 1;

    public static string Text(ref Utf8JsonReader json)
    {
        if (json.TokenType is not (JsonTokenType.String or JsonTokenType.PropertyName))
            throw new BatchException("expected a string");
        if (json.ValueSpan.Length > MaxText)
            throw new BatchException($"the string is longer than {Key.MaxBytes} bytes");
        try
        {
            return json.GetString()!;
        }
        catch (InvalidOperationException)
        {
            throw new BatchException("the string contains invalid UTF-8 or a lone surrogate");
        }
    }

    public static Operation OperationOf(ref Utf8JsonReader json) => Text(ref json) switch
    {
        "get" => Operation.Get,
        "put" => Operation.Put,
        "delete" => Operation.Delete,
        "add" => Operation.Add,
        "expire" => Operation.Expire,
        _ => throw new BatchException("expected get, put, delete, add or expire"),
    };

    public static Key KeyOf(ref Utf8JsonReader json) =>
        Key.TryFrom(Text(ref json), out var key, out var error) ? key : throw new BatchException(error);

    /// <summary>A number is in milliseconds, also as <c>60000.0</c> or <c>6e4</c>. The parser warns of it.</summary>
    public static long? TimeToLiveOf(ref Utf8JsonReader json) => json.TokenType switch
    {
        JsonTokenType.Null => null,
        JsonTokenType.Number when json.TryGetDecimal(out var ttl)
            && decimal.IsInteger(ttl) && ttl is >= 0 and <= long.MaxValue => (long)ttl,
        // Digits alone are refused in a string, where they are most likely seconds that lack their unit.
        JsonTokenType.String when Text(ref json) is [.., > '9'] text
            && DurationText.TryParse(Encoding.UTF8.GetBytes(text), out var ttl) => ttl,
        _ => throw new BatchException($"expected a string that has {DurationText.Forms}"),
    };

    /// <summary>
    /// A string serves languages without 64-bit integers. A fraction or exponent is the mark of a double, so it is
    /// taken only in the range where that cannot have been rounded.
    /// </summary>
    public static long? AmountOf(ref Utf8JsonReader json) => json.TokenType switch
    {
        JsonTokenType.Null => null,
        JsonTokenType.Number when json.TryGetInt64(out var amount) => amount,
        JsonTokenType.Number when json.TryGetDouble(out var amount)
            && double.IsInteger(amount) && Math.Abs(amount) <= MaxExactDouble => (long)amount,
        JsonTokenType.String when Digits.TryParseSigned(Encoding.UTF8.GetBytes(Text(ref json)), out var amount) =>
            amount,
        _ => throw new BatchException(
            $"expected a whole number from {long.MinValue} to {long.MaxValue}, in digits with or without quotes"),
    };

    /// <summary>Null is refused: a bound that a client failed to read must not be passed.</summary>
    public static long BoundOf(ref Utf8JsonReader json) =>
        AmountOf(ref json) ?? throw new BatchException("expected a whole number; for no bound, omit the field");

    public static bool FlagOf(ref Utf8JsonReader json) => json.TokenType switch
    {
        JsonTokenType.True => true,
        JsonTokenType.False or JsonTokenType.Null => false,
        _ => throw new BatchException("expected true or false"),
    };

    /// <summary>Null is refused: a version that a client failed to read must not make a write unconditional.</summary>
    public static TagPattern PatternOf(ref Utf8JsonReader json, bool comparesWeakly)
    {
        var text = json.TokenType == JsonTokenType.String ? Text(ref json) : "";
        if (text == "*")
            return new(Tag: null);
        if (EntityTag.IsWeak(text) && !comparesWeakly)
            throw new BatchException($"this is {Problems.WeakTag}");
        return new(EntityTag.ParseVersion(text) ?? throw new BatchException(
            "expected * or a version of 16 lowercase hexadecimal digits; for no condition, omit the field"));
    }
}

/// <summary>The value of <c>ifMatch</c> or <c>ifNoneMatch</c>.</summary>
/// <param name="Tag">Null for <c>*</c>.</param>
internal readonly record struct TagPattern(Version? Tag)
{
    public Condition Match() => Tag is { } tag ? Condition.Match(tag) : Condition.Present;

    public Condition NoneMatch() => Tag is { } tag ? Condition.NoneMatch(tag) : Condition.Absent;
}
