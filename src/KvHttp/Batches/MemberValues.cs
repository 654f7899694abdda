using System.Text.Json;
using KvHttp.Responses;
using KvHttp.Traffic;
using KvMessages;
using KvMessages.Client;

namespace KvHttp.Batches;

/// <summary>Converts the reader's current token, or throws a <see cref="BatchException"/>.</summary>
internal static class MemberValues
{
    /// <summary>No valid text is longer than a key with every byte escaped.</summary>
    private const int MaxText = 6 * Key.MaxBytes;

    private const string NotBase64 = "expected a string of standard Base64, with + and / and padding";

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
        _ => throw new BatchException("expected get, put or delete"),
    };

    public static Key KeyOf(ref Utf8JsonReader json) =>
        Key.TryFrom(Text(ref json), out var key, out var error) ? key : throw new BatchException(error);

    public static byte[]? ValueOf(ref Utf8JsonReader json, int maxSize)
    {
        if (json.TokenType == JsonTokenType.Null)
            return null;
        try
        {
            if (!json.TryGetBytesFromBase64(out var value))
                throw new BatchException(NotBase64);
            return value.Length <= maxSize ? value : throw new BatchException(Problems.TooLarge(maxSize));
        }
        catch (InvalidOperationException)
        {
            // The token is not a string, or has a lone surrogate.
            throw new BatchException(NotBase64);
        }
    }

    /// <summary>Also takes <c>60000.0</c> and <c>6e4</c>, as some languages write a computed number.</summary>
    public static long TimeToLiveOf(ref Utf8JsonReader json) => json.TokenType switch
    {
        JsonTokenType.Null => 0,
        JsonTokenType.Number when json.TryGetDecimal(out var ttl)
            && decimal.IsInteger(ttl) && ttl is >= 0 and <= long.MaxValue => (long)ttl,
        _ => throw new BatchException($"expected a whole number of milliseconds, from 0 to {long.MaxValue}"),
    };

    public static bool FlagOf(ref Utf8JsonReader json) => json.TokenType switch
    {
        JsonTokenType.True => true,
        JsonTokenType.False or JsonTokenType.Null => false,
        _ => throw new BatchException("expected true or false"),
    };

    /// <summary>Null is refused: a version that a client failed to read must not make a write unconditional.</summary>
    /// <returns>A condition that holds for the named version, or for any with <c>*</c>.</returns>
    public static Condition MatchOf(ref Utf8JsonReader json)
    {
        var text = json.TokenType == JsonTokenType.String ? Text(ref json) : "";
        if (text == "*")
            return Condition.Present;
        return (EntityTag.Parse(text) ?? EntityTag.Parse($"\"{text}\"")) is { } tag
            ? Condition.Match(tag)
            : throw new BatchException(
                "expected * or a version of 16 lowercase hexadecimal digits; for no condition, omit the member");
    }
}
