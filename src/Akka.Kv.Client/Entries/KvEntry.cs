using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json.Serialization.Metadata;

namespace Akka.Kv.Client;

/// <summary>A key with its value.</summary>
/// <param name="key">The key.</param>
/// <param name="value">The value.</param>
/// <param name="version">The version of the write that stored the value.</param>
/// <param name="expiresAt">When the value expires, if ever.</param>
public sealed class KvEntry(string key, byte[] value, KvVersion version, DateTimeOffset? expiresAt = null)
{
    /// <summary>The key.</summary>
    public string Key { get; } = key ?? throw new ArgumentNullException(nameof(key));

    /// <summary>The value. The array belongs to the caller.</summary>
    public byte[] Value { get; } = value ?? throw new ArgumentNullException(nameof(value));

    /// <summary>The version of the write that stored the value.</summary>
    public KvVersion Version { get; } = version;

    /// <summary>When the value expires, by the ring's clock; null if it never does.</summary>
    public DateTimeOffset? ExpiresAt { get; } = expiresAt;

    /// <summary>Decodes the value as UTF-8.</summary>
    /// <exception cref="DecoderFallbackException">The value is not UTF-8.</exception>
    public string AsText() => Utf8.Strict.GetString(Value);

    /// <summary>Deserializes the value. A leading byte order mark is skipped.</summary>
    /// <exception cref="JsonException">The value is not JSON of that type.</exception>
    public T? AsJson<T>(JsonTypeInfo<T> type)
    {
        var mark = Encoding.UTF8.Preamble;
        return JsonSerializer.Deserialize(Value.AsSpan(Value.AsSpan().StartsWith(mark) ? mark.Length : 0), type);
    }

    /// <summary>Deserializes the value by reflection. A leading byte order mark is skipped.</summary>
    /// <exception cref="JsonException">The value is not JSON of that type.</exception>
    [RequiresUnreferencedCode(JsonReflection.Warning), RequiresDynamicCode(JsonReflection.Warning)]
    public T? AsJson<T>(JsonSerializerOptions? options = null) => AsJson(JsonReflection.TypeOf<T>(options));
}

/// <summary>An entry without its value.</summary>
/// <param name="Key">The key.</param>
/// <param name="Version">The version of the write that stored the value.</param>
/// <param name="ExpiresAt">When the value expires, by the ring's clock; null if it never does.</param>
public sealed record KvKeyInfo(string Key, KvVersion Version, DateTimeOffset? ExpiresAt);
