using System.Diagnostics.CodeAnalysis;

namespace Akka.Kv.Client;

/// <summary>Values as JSON, by reflection. Without options, <see cref="JsonSerializer"/>'s defaults apply.</summary>
/// <remarks>Trimmed and native programs use the methods of <see cref="KvValueExtensions"/>.</remarks>
public static class KvJsonExtensions
{
    /// <summary>Reads and deserializes a JSON value.</summary>
    /// <returns>The type's default if the key has no value.</returns>
    [RequiresUnreferencedCode(JsonReflection.Warning), RequiresDynamicCode(JsonReflection.Warning)]
    public static Task<T?> GetJsonAsync<T>(
        this IKvClient client, string key, JsonSerializerOptions? options = null,
        CancellationToken cancellationToken = default) =>
        client.GetJsonAsync(key, JsonReflection.TypeOf<T>(options), cancellationToken);

    /// <inheritdoc cref="IKvClient.PutAsync"/>
    [RequiresUnreferencedCode(JsonReflection.Warning), RequiresDynamicCode(JsonReflection.Warning)]
    public static Task<KvVersion> PutJsonAsync<T>(
        this IKvClient client, string key, T value, JsonSerializerOptions? options = null, TimeSpan? ttl = null,
        CancellationToken cancellationToken = default) =>
        client.PutJsonAsync(key, Values.NotNull(value), JsonReflection.TypeOf<T>(options), ttl, cancellationToken);

    /// <inheritdoc cref="IKvClient.TryPutAsync"/>
    [RequiresUnreferencedCode(JsonReflection.Warning), RequiresDynamicCode(JsonReflection.Warning)]
    public static Task<KvWriteResult> TryPutJsonAsync<T>(
        this IKvClient client, string key, T value, KvCondition condition, JsonSerializerOptions? options = null,
        TimeSpan? ttl = null, CancellationToken cancellationToken = default) =>
        client.TryPutJsonAsync(
            key, Values.NotNull(value), JsonReflection.TypeOf<T>(options), condition, ttl, cancellationToken);

    /// <summary>Changes a JSON value by compare-and-set, as <see cref="IKvClient.UpdateAsync"/> does.</summary>
    /// <remarks><paramref name="change"/> gets the type's default if there is no value. Null deletes the key.</remarks>
    /// <returns>The value that the key has now.</returns>
    [RequiresUnreferencedCode(JsonReflection.Warning), RequiresDynamicCode(JsonReflection.Warning)]
    public static Task<T?> UpdateJsonAsync<T>(
        this IKvClient client, string key, Func<T?, T?> change, JsonSerializerOptions? options = null,
        TimeSpan? ttl = null, CancellationToken cancellationToken = default) =>
        client.UpdateJsonAsync(key, JsonReflection.TypeOf<T>(options), change, ttl, cancellationToken);
}
