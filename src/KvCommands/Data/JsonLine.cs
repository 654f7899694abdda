using System.Text.Encodings.Web;

namespace KvCommands.Data;

/// <summary>A JSON object as one line that cannot steer a terminal.</summary>
internal static class JsonLine
{
    /// <summary>The relaxed encoder is unsafe only inside HTML. It keeps letters of all scripts readable.</summary>
    public static JsonWriterOptions Options { get; } = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string Of(Action<Utf8JsonWriter> writeMembers)
    {
        using var line = new MemoryStream();
        using var json = new Utf8JsonWriter(line, Options);
        json.WriteStartObject();
        writeMembers(json);
        json.WriteEndObject();
        json.Flush();
        return Escaping.Json(Encoding.UTF8.GetString(line.GetBuffer(), 0, (int)line.Length));
    }
}
