using System.Text.Json.Serialization.Metadata;

namespace Akka.Kv.Client;

/// <summary>Values as UTF-8 text and as JSON. The JSON methods work in trimmed and native programs.</summary>
public static class KvValueExtensions
{
    /// <summary>Reads a text.</summary>
    /// <returns>Null if the key has no value.</returns>
    public static async Task<string?> GetTextAsync(
        this IKvClient client, string key, CancellationToken cancellationToken = default) =>
        (await client.GetAsync(key, cancellationToken).ConfigureAwait(false))?.AsText();

    /// <summary>Reads and deserializes a JSON value.</summary>
    /// <returns>The type's default if the key has no value.</returns>
    public static async Task<T?> GetJsonAsync<T>(
        this IKvClient client, string key, JsonTypeInfo<T> type, CancellationToken cancellationToken = default) =>
        await client.GetAsync(key, cancellationToken).ConfigureAwait(false) is { } entry ? entry.AsJson(type) : default;

    /// <inheritdoc cref="IKvClient.PutAsync"/>
    public static Task<KvVersion> PutAsync(
        this IKvClient client, string key, string value, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.PutAsync(key, Values.Encode(value), ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.PutAsync"/>
    public static Task<KvVersion> PutJsonAsync<T>(
        this IKvClient client, string key, T value, JsonTypeInfo<T> type, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.PutAsync(key, JsonSerializer.SerializeToUtf8Bytes(value, type), ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.TryPutAsync"/>
    public static Task<KvWriteResult> TryPutAsync(
        this IKvClient client, string key, string value, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.TryPutAsync(key, Values.Encode(value), condition, ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.TryPutAsync"/>
    public static Task<KvWriteResult> TryPutJsonAsync<T>(
        this IKvClient client, string key, T value, JsonTypeInfo<T> type, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.TryPutAsync(key, JsonSerializer.SerializeToUtf8Bytes(value, type), condition, ttl, cancellationToken);

    /// <summary>Changes a text by compare-and-set, as <see cref="IKvClient.UpdateAsync"/> does.</summary>
    /// <remarks>Null stands for no value, in what <paramref name="change"/> gets and in what it returns.</remarks>
    /// <returns>The text that the key has now.</returns>
    public static async Task<string?> UpdateTextAsync(
        this IKvClient client, string key, Func<string?, string?> change, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(change);
        var updated = await client.UpdateAsync(
            key, entry => change(entry?.AsText()) is { } text ? Utf8.Strict.GetBytes(text) : null, ttl,
            cancellationToken).ConfigureAwait(false);
        return updated?.AsText();
    }

    /// <summary>Changes a JSON value by compare-and-set, as <see cref="IKvClient.UpdateAsync"/> does.</summary>
    /// <remarks><paramref name="change"/> gets the type's default if there is no value. Null deletes the key.</remarks>
    /// <returns>The value that the key has now.</returns>
    public static async Task<T?> UpdateJsonAsync<T>(
        this IKvClient client, string key, JsonTypeInfo<T> type, Func<T?, T?> change, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(change);
        T? changed = default;
        var wasCalled = false;
        var updated = await client.UpdateAsync(key, Change, ttl, cancellationToken).ConfigureAwait(false);
        // A substitute may answer without calling the change.
        return wasCalled || updated is null ? changed : updated.AsJson(type);

        byte[]? Change(KvEntry? entry)
        {
            wasCalled = true;
            changed = change(entry is null ? default : entry.AsJson(type));
            return changed is null ? null : JsonSerializer.SerializeToUtf8Bytes(changed, type);
        }
    }

    /// <inheritdoc cref="IKvClient.PutAsync"/>
    public static Task<KvVersion> PutAsync(
        this IKvClient client, string key, ReadOnlyMemory<byte> value, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) => client is KvClient withoutCopy
        ? withoutCopy.PutAsync(key, value, ttl, cancellationToken)
        : client.PutAsync(key, value.ToArray(), ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.TryPutAsync"/>
    public static Task<KvWriteResult> TryPutAsync(
        this IKvClient client, string key, ReadOnlyMemory<byte> value, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) => client is KvClient withoutCopy
        ? withoutCopy.TryPutAsync(key, value, condition, ttl, cancellationToken)
        : client.TryPutAsync(key, value.ToArray(), condition, ttl, cancellationToken);

    // Compiled programs call the following methods, which extend the class.

    /// <summary>Reads a text.</summary>
    /// <returns>Null if the key has no value.</returns>
    public static Task<string?> GetTextAsync(
        this KvClient client, string key, CancellationToken cancellationToken = default) =>
        ((IKvClient)client).GetTextAsync(key, cancellationToken);

    /// <summary>Reads and deserializes a JSON value.</summary>
    /// <returns>The type's default if the key has no value.</returns>
    public static Task<T?> GetJsonAsync<T>(
        this KvClient client, string key, JsonTypeInfo<T> type, CancellationToken cancellationToken = default) =>
        ((IKvClient)client).GetJsonAsync(key, type, cancellationToken);

    /// <inheritdoc cref="IKvClient.PutAsync"/>
    public static Task<KvVersion> PutAsync(
        this KvClient client, string key, string value, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        ((IKvClient)client).PutAsync(key, value, ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.PutAsync"/>
    public static Task<KvVersion> PutJsonAsync<T>(
        this KvClient client, string key, T value, JsonTypeInfo<T> type, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        ((IKvClient)client).PutJsonAsync(key, value, type, ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.TryPutAsync"/>
    public static Task<KvWriteResult> TryPutAsync(
        this KvClient client, string key, string value, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        ((IKvClient)client).TryPutAsync(key, value, condition, ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.TryPutAsync"/>
    public static Task<KvWriteResult> TryPutJsonAsync<T>(
        this KvClient client, string key, T value, JsonTypeInfo<T> type, KvCondition condition, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        ((IKvClient)client).TryPutJsonAsync(key, value, type, condition, ttl, cancellationToken);

    /// <summary>Changes a text by compare-and-set, as <see cref="IKvClient.UpdateAsync"/> does.</summary>
    /// <remarks>Null stands for no value, in what <paramref name="change"/> gets and in what it returns.</remarks>
    /// <returns>The text that the key has now.</returns>
    public static Task<string?> UpdateTextAsync(
        this KvClient client, string key, Func<string?, string?> change, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        ((IKvClient)client).UpdateTextAsync(key, change, ttl, cancellationToken);

    /// <summary>Changes a JSON value by compare-and-set, as <see cref="IKvClient.UpdateAsync"/> does.</summary>
    /// <remarks><paramref name="change"/> gets the type's default if there is no value. Null deletes the key.</remarks>
    /// <returns>The value that the key has now.</returns>
    public static Task<T?> UpdateJsonAsync<T>(
        this KvClient client, string key, JsonTypeInfo<T> type, Func<T?, T?> change, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        ((IKvClient)client).UpdateJsonAsync(key, type, change, ttl, cancellationToken);
}
