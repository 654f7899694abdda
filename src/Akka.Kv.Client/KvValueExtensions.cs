using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Akka.Kv.Client;

/// <summary>Values as UTF-8 text and as JSON. The JSON methods work in trimmed and native programs.</summary>
public static class KvValueExtensions
{
    /// <summary>Reads a text.</summary>
    /// <returns>Null if the key has no value.</returns>
    public static async Task<string?> GetTextAsync(
        this KvClient client, string key, CancellationToken cancellationToken = default) =>
        (await client.GetAsync(key, cancellationToken).ConfigureAwait(false))?.AsText();

    /// <summary>Reads and deserializes a JSON value.</summary>
    /// <returns>The type's default if the key has no value.</returns>
    public static async Task<T?> GetJsonAsync<T>(
        this KvClient client, string key, JsonTypeInfo<T> type, CancellationToken cancellationToken = default) =>
        await client.GetAsync(key, cancellationToken).ConfigureAwait(false) is { } entry ? entry.AsJson(type) : default;

    /// <inheritdoc cref="KvClient.PutAsync"/>
    public static Task<KvVersion> PutAsync(
        this KvClient client, string key, string value, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.PutAsync(key, Utf8.Strict.GetBytes(value), ttl, cancellationToken);

    /// <inheritdoc cref="KvClient.PutAsync"/>
    public static Task<KvVersion> PutJsonAsync<T>(
        this KvClient client, string key, T value, JsonTypeInfo<T> type, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.PutAsync(key, JsonSerializer.SerializeToUtf8Bytes(value, type), ttl, cancellationToken);

    /// <inheritdoc cref="KvClient.TryPutAsync"/>
    public static Task<KvWriteResult> TryPutAsync(
        this KvClient client, string key, string value, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.TryPutAsync(key, Utf8.Strict.GetBytes(value), condition, ttl, cancellationToken);

    /// <inheritdoc cref="KvClient.TryPutAsync"/>
    public static Task<KvWriteResult> TryPutJsonAsync<T>(
        this KvClient client, string key, T value, JsonTypeInfo<T> type, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.TryPutAsync(key, JsonSerializer.SerializeToUtf8Bytes(value, type), condition, ttl, cancellationToken);

    /// <summary>Changes a text by compare-and-set, as <see cref="KvClient.UpdateAsync"/> does.</summary>
    /// <remarks>Null stands for no value, in what <paramref name="change"/> gets and in what it returns.</remarks>
    /// <returns>The text that the key has now.</returns>
    public static async Task<string?> UpdateTextAsync(
        this KvClient client, string key, Func<string?, string?> change, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default)
    {
        var updated = await client.UpdateAsync(
            key, entry => change(entry?.AsText()) is { } text ? Utf8.Strict.GetBytes(text) : null, ttl,
            cancellationToken).ConfigureAwait(false);
        return updated?.AsText();
    }

    /// <summary>Changes a JSON value by compare-and-set, as <see cref="KvClient.UpdateAsync"/> does.</summary>
    /// <remarks><paramref name="change"/> gets the type's default if there is no value. Null deletes the key.</remarks>
    /// <returns>The value that the key has now.</returns>
    public static async Task<T?> UpdateJsonAsync<T>(
        this KvClient client, string key, JsonTypeInfo<T> type, Func<T?, T?> change, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default)
    {
        T? changed = default;
        await client.UpdateAsync(key, Change, ttl, cancellationToken).ConfigureAwait(false);
        return changed;

        byte[]? Change(KvEntry? entry)
        {
            changed = change(entry is null ? default : entry.AsJson(type));
            return changed is null ? null : JsonSerializer.SerializeToUtf8Bytes(changed, type);
        }
    }
}
