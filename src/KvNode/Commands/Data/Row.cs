using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Unicode;
using Akka.Kv.Client;

namespace KvNode.Commands.Data;

/// <summary>One line of output: an entry, or an event of a watch. What is null is left out.</summary>
internal sealed record Row(
    string? Key, KvVersion? Version = null, DateTimeOffset? ExpiresAt = null, byte[]? Value = null)
{
    private static readonly JsonWriterOptions Readable =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public string? Event { get; init; }

    public static Row Of(KvEntry entry) => new(entry.Key, entry.Version, entry.ExpiresAt, entry.Value);

    public static Row Of(KvKeyInfo entry) => new(entry.Key, entry.Version, entry.ExpiresAt);

    public string ToLine(bool asJson) => asJson ? ToJson() : ToFields();

    private string ToFields()
    {
        string?[] fields =
            [Event, Key is null ? null : Escaping.Field(Key), Value is null ? null : Escaping.Field(Value)];
        return string.Join('\t', fields.OfType<string>());
    }

    private string ToJson()
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, Readable))
        {
            json.WriteStartObject();
            if (Event is not null)
                json.WriteString("event", Event);
            if (Key is not null)
                json.WriteString("key", Key);
            if (Value is not null && Utf8.IsValid(Value))
                json.WriteString("value", Value);
            else if (Value is not null)
                json.WriteBase64String("valueBase64", Value);
            if (Version is { } version)
                json.WriteString("version", version.ToString());
            if (ExpiresAt is { } expiresAt)
                json.WriteString("expiresAt", expiresAt.UtcDateTime);
            json.WriteEndObject();
        }

        return Escaping.Json(Encoding.UTF8.GetString(buffer.WrittenSpan));
    }
}
