using Utf8 = System.Text.Unicode.Utf8;

namespace KvCommands.Data;

/// <summary>One line of output: an entry, a folder, or an event of a watch. What is null is left out.</summary>
internal sealed record Row(
    string? Key, KvVersion? Version = null, DateTimeOffset? ExpiresAt = null, byte[]? Value = null)
{
    public string? Event { get; init; }

    public bool IsFolder { get; init; }

    /// <summary>The event deletes a value that is known to have expired.</summary>
    public bool IsExpired { get; init; }

    /// <summary>The ring time up to which a watch is synced.</summary>
    public DateTimeOffset? At { get; init; }

    public static Row Of(KvEntry entry) => new(entry.Key, entry.Version, entry.ExpiresAt, entry.Value);

    public static Row Of(KvKeyInfo entry) => new(entry.Key, entry.Version, entry.ExpiresAt);

    public static Row Of(KvFolderItem item) => item.Info is { } entry ? Of(entry) : new(item.Name) { IsFolder = true };

    public string ToLine(bool asJson) => asJson ? ToJson() : ToFields();

    private string ToFields()
    {
        string?[] fields =
            [Event, Key is null ? null : Escaping.Field(Key), Value is null ? null : Escaping.Field(Value)];
        return string.Join('\t', fields.OfType<string>());
    }

    private string ToJson()
    {
        using var line = new MemoryStream();
        using var json = new JsonRowWriter(line, AsText, AsTime);
        json.Write(this);
        return Escaping.Json(Encoding.UTF8.GetString(line.GetBuffer(), 0, (int)line.Length));
    }

    private static string? AsText(byte[] value) => Utf8.IsValid(value) ? Encoding.UTF8.GetString(value) : null;

    private static string AsTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFFF'Z'", CultureInfo.InvariantCulture);
}
