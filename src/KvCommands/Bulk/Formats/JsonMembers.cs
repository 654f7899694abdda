using System.Runtime.InteropServices;

namespace KvCommands.Bulk.Formats;

/// <summary>The fields of an entry's JSON object. A <see cref="FormatException"/> is for the user.</summary>
internal sealed class JsonMembers
{
    private const int MaxReasonLength = 160;

    private readonly Dictionary<string, JsonElement> _members = new(StringComparer.OrdinalIgnoreCase);

    public JsonMembers(JsonElement entry)
    {
        if (entry.ValueKind != JsonValueKind.Object)
            throw new FormatException("""It is not a JSON object, such as {"key":"a","value":"b"}.""");
        foreach (var member in entry.EnumerateObject())
        {
            var name = Unescape(() => member.Name);
            if (!_members.TryAdd(name is "key" or "value" ? name : Cells.Name(name), member.Value))
                throw new FormatException($"It has the field {Cells.Quote(name)} twice.");
        }
    }

    /// <summary>As <see cref="Cells.Name"/> spells them.</summary>
    public IEnumerable<string> Names => _members.Keys;

    /// <summary>Its kind is <see cref="JsonValueKind.Undefined"/> if the field is missing.</summary>
    public JsonElement this[string name] => _members.GetValueOrDefault(name);

    /// <summary>Whether the field is there, and is not null.</summary>
    public bool Has(string name) => this[name].ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null);

    /// <summary>Of fields that exclude each other, the one that is there.</summary>
    /// <param name="names">As the manual spells them.</param>
    public string? OneOf(params ReadOnlySpan<string> names)
    {
        string? found = null;
        foreach (var name in names)
        {
            if (found is not null && Has(name))
                throw new FormatException($"It has both '{found}' and '{name}'. Keep one.");
            found ??= Has(name) ? name : null;
        }

        return found;
    }

    /// <returns>Null if the field is missing or null.</returns>
    public string? Text(string name) => this[name] switch
    {
        { ValueKind: JsonValueKind.Undefined or JsonValueKind.Null } => null,
        { ValueKind: JsonValueKind.String } text => Unescape(() => text.GetString()!),
        var other => throw new FormatException($"'{name}' must be a string, but is {Cells.Quote(other.GetRawText())}."),
    };

    /// <summary>A string as its UTF-8, and any other JSON as it is written.</summary>
    /// <returns>Null if the field is missing or null.</returns>
    public byte[]? Bytes(string name) => this[name] switch
    {
        { ValueKind: JsonValueKind.Undefined or JsonValueKind.Null } => null,
        { ValueKind: JsonValueKind.String } => Cells.Utf8.GetBytes(Text(name)!),
        var other => JsonMarshal.GetRawUtf8Value(other).ToArray(),
    };

    /// <summary>Whether the field is there, and is not 0.</summary>
    public bool IsSet(string name) => Bytes(name) is not (null or [(byte)'0']);

    /// <summary>The parser's message without its advice on options, or its position, which counts from 0.</summary>
    /// <remarks>For a wrong literal, it quotes all the input that follows.</remarks>
    public static string Reason(JsonException error)
    {
        var reason = error.Message.Split(" LineNumber:")[0].Replace(
            " which is not supported in this mode. Change the reader options", ". Remove it", StringComparison.Ordinal);
        return reason.Length > MaxReasonLength
            ? $"{reason[..(MaxReasonLength / 2)]}...{reason[^(MaxReasonLength / 2)..]}"
            : reason;
    }

    private static string Unescape(Func<string> read)
    {
        try
        {
            return read();
        }
        catch (InvalidOperationException e)
        {
            throw new FormatException(@"A string has half of a surrogate pair (\uD800 to \uDFFF).", e);
        }
    }
}
