namespace KvCommands.Data;

/// <summary>
/// Writes rows as JSON objects, for <c>--json</c> and for exports. Import reads both, but their released forms differ:
/// an export uses Base64 also for text with control characters, and keeps the trailing zeros of a time.
/// </summary>
/// <param name="asText">Returns null for a value that is written as Base64.</param>
internal sealed class JsonRowWriter(Stream output, Func<byte[], string?> asText, Func<DateTimeOffset, string> asTime)
    : IDisposable
{
    private readonly Utf8JsonWriter _json = new(output, JsonLine.Options);

    public void Write(Row row)
    {
        _json.WriteStartObject();
        if (row.Event is not null)
            _json.WriteString("event", row.Event);
        if (row.Key is not null)
            _json.WriteString(row.IsFolder ? "folder" : "key", row.Key);
        if (row.Value is not null)
            WriteValue(row.Value);
        if (row.Version is { } version)
            _json.WriteString("version", version.ToString());
        if (row.ExpiresAt is { } expiresAt)
            _json.WriteString("expiresAt", asTime(expiresAt));
        if (row.IsExpired)
            _json.WriteBoolean("expired", true);
        if (row.At is { } at)
            _json.WriteString("at", asTime(at));
        _json.WriteEndObject();
        _json.Flush();
        _json.Reset();
    }

    public void Dispose() => _json.Dispose();

    private void WriteValue(byte[] value)
    {
        if (asText(value) is { } text)
            _json.WriteString("value", text);
        else
            _json.WriteBase64String("valueBase64", value);
    }
}
