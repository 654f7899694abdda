using System.Text.Encodings.Web;
using System.Text.Json;

namespace KvHttp.Responses;

/// <summary>An entry as listings and watches show it.</summary>
internal static class EntryJson
{
    /// <summary>Leaves most letters readable, but escapes every line break: the JSON is always a single line.</summary>
    public static JsonWriterOptions Options { get; } = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <param name="values">Null = the value is not shown.</param>
    /// <param name="size">The bytes of the value; null = not shown.</param>
    public static void Write(Utf8JsonWriter json, Entry entry, ValueEncoding? values, int? size = null)
    {
        json.WriteStartObject();
        json.WriteString("key"u8, entry.Key.Utf8.Span);
        json.WriteString("version"u8, entry.Tag.ToString());
        if (entry.ExpiresAt is { } expiresAt)
            json.WriteNumber("expiresAt"u8, expiresAt);
        if (size is { } bytes)
            json.WriteNumber("size"u8, bytes);
        if (values is { } encoding)
            ValueJson.Write(json, entry.Value.Span, encoding);
        json.WriteEndObject();
    }
}
