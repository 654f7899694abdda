using System.Text.Json;

namespace KvHttp.Batches;

/// <summary>A value in an operation: Base64 in <c>value</c> and <c>ifValue</c>, or else a string's UTF-8.</summary>
/// <param name="Name">The field that gave the value.</param>
/// <param name="Bytes">Null if none did.</param>
internal readonly record struct ValueMember(string? Name, byte[]? Bytes)
{
    /// <returns>Null for JSON's null.</returns>
    /// <exception cref="BatchException">The field is malformed, or its value is too large.</exception>
    public static byte[]? Read(string member, ref Utf8JsonReader json, int maxSize)
    {
        if (json.TokenType == JsonTokenType.Null)
            return null;
        var bytes = TextMemberFor(member) is { } forText ? FromBase64(ref json, forText) : FromText(ref json);
        return bytes.Length <= maxSize ? bytes : throw new BatchException(Problems.TooLarge(maxSize));
    }

    /// <summary>Decoding skips white space, so <c>not found</c> passes for Base64. Line breaks are usual.</summary>
    /// <returns>Null unless the field is Base64 with spaces or tabs.</returns>
    public static string? WarningOf(string member, ref Utf8JsonReader json) =>
        TextMemberFor(member) is { } forText && HasSpaces(ref json)
            ? $"this field is decoded as Base64 but has spaces; send plain text in the field {forText}"
            : null;

    /// <summary>Takes <c>value</c> or <c>text</c>. Null counts as absent, since serializers send both.</summary>
    /// <exception cref="BatchException">The field is malformed, or the other has given a value.</exception>
    public ValueMember With(string member, ref Utf8JsonReader json, int maxSize)
    {
        if (Read(member, ref json, maxSize) is not { } bytes)
            return this;
        return Bytes is null ? new(member, bytes) : throw new BatchException("send either text or value, not both");
    }

    /// <exception cref="BatchException">A put has no value, or another operation has one.</exception>
    public void Check(bool isPut)
    {
        if (isPut && Bytes is null)
            throw new BatchException("a put needs a value: send text, or value in Base64") { Member = "value" };
        if (!isPut && Bytes is not null)
            throw new BatchException("only a put may have this field") { Member = Name };
    }

    /// <returns>Null unless the field is Base64.</returns>
    private static string? TextMemberFor(string member) => member switch
    {
        "value" => "text",
        "ifValue" => "ifText",
        _ => null,
    };

    /// <summary>Valid Base64 has no backslash of its own, so each one begins an escape.</summary>
    private static bool HasSpaces(ref Utf8JsonReader json)
    {
        var raw = json.ValueSpan;
        return raw.Contains((byte)' ') || (json.ValueIsEscaped
            && (raw.IndexOf("\\t"u8) >= 0 || raw.IndexOf("\\u0009"u8) >= 0 || raw.IndexOf("\\u0020"u8) >= 0));
    }

    private static byte[] FromBase64(ref Utf8JsonReader json, string forText)
    {
        try
        {
            return json.GetBytesFromBase64();
        }
        catch (Exception error) when (error is FormatException or InvalidOperationException)
        {
            throw new BatchException(
                $"expected a string of standard Base64, with + and / and padding; for plain text, use {forText}");
        }
    }

    private static byte[] FromText(ref Utf8JsonReader json)
    {
        if (json.TokenType != JsonTokenType.String)
            throw new BatchException("expected a string; send a number or a JSON document in quotes");
        try
        {
            // No escape is shorter than what it stands for. The store keeps the array, so it must have no slack.
            var bytes = new byte[json.ValueSpan.Length];
            var length = json.CopyString(bytes);
            return length == bytes.Length ? bytes : bytes[..length];
        }
        catch (InvalidOperationException)
        {
            throw new BatchException("the string contains invalid UTF-8 or a lone surrogate: send bytes in Base64");
        }
    }
}
