using System.Text.Json.Serialization;

namespace KvCommands.Snapshots.Archive;

/// <summary>What a key has become: one line of a <see cref="ChangeFile"/>.</summary>
/// <param name="Value">Null if the key was deleted, or has expired.</param>
internal sealed record Change(string Key, byte[]? Value, DateTimeOffset? ExpiresAt = null)
{
    /// <summary>Null for a deletion, and for an entry of a snapshot.</summary>
    public KvVersion? Version { get; init; }

    /// <summary>The ring time of its version, if it has one.</summary>
    public DateTimeOffset? WrittenAt => Version is { } version ? SnapshotManifest.TimeOf(version.ToString()) : null;

    /// <summary>
    /// Makes it a correction, which counts only for the point whose <see cref="ChangeTrailer.Corrections"/> is the
    /// same. It puts back what a transaction after that point has replaced.
    /// </summary>
    public string? Point { get; init; }

    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        Encoder = JsonLine.Options.Encoder,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
    };

    public static Change Of(string key, KvEntry? entry) =>
        new(key, entry?.Value, entry?.ExpiresAt) { Version = entry?.Version };

    public static Change Of(Item saved) => new(saved.Key, saved.Value, saved.ExpiresAt);

    /// <summary>Reads no further than the key, which comes first.</summary>
    public static string KeyIn(ReadOnlySpan<byte> line)
    {
        var json = new Utf8JsonReader(line);
        return json.Read() && json.Read() && json.ValueTextEquals("key"u8) && json.Read() && json.GetString() is { } key
            ? key
            : throw new JsonException("The line does not begin with a key.");
    }

    public static Change Parse(ReadOnlySpan<byte> text)
    {
        var line = JsonSerializer.Deserialize<Line>(text, Json)!;
        var value = line.Value is { } plain ? Encoding.UTF8.GetBytes(plain) : line.ValueBase64;
        if (value is null != (line.Deleted == true))
            throw new JsonException("A line needs either a value or 'deleted'.");
        return new(line.Key, value, Cells.ParseTime(line.ExpiresAt ?? ""))
        {
            Version = line.Version is null ? null : KvVersion.Parse(line.Version),
            Point = line.Point,
        };
    }

    /// <returns>Without the line break.</returns>
    public byte[] ToLine()
    {
        var text = Value is null ? null : Cells.AsText(Value);
        var expiry = ExpiresAt is { } time ? Cells.Time(time) : null;
        var line = new Line(
            Key, text, text is null ? Value : null, expiry, Version?.ToString(), Value is null ? true : null, Point);
        return JsonSerializer.SerializeToUtf8Bytes(line, Json);
    }

    private sealed record Line(
        string Key, string? Value, byte[]? ValueBase64, string? ExpiresAt, string? Version, bool? Deleted,
        string? Point);
}
