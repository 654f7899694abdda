using System.Text.Json;
using System.Text.Json.Serialization;
using KvMessages.Access;

namespace KvHttp.Access;

/// <summary><c>/v0/access</c>: tells a caller what it may do, so that it need not find out by being refused.</summary>
internal sealed class AccessRoute(GrantCheck grants)
{
    public ValueTask HandleAsync(HttpContext context) => context.SendAsync(
        200, ContentTypes.Json,
        JsonSerializer.SerializeToUtf8Bytes(grants.RightsOf(context), RightsJson.Default.Rights));
}

/// <param name="Read">The prefixes that may be read, including those that may be written. "" covers all keys.</param>
internal sealed record Rights(IReadOnlyList<string> Read, IReadOnlyList<string> Write, bool Monitor, bool Admin)
{
    public static Rights All { get; } = new([""], [""], Monitor: true, Admin: true);

    public static Rights None { get; } = new([], [], Monitor: false, Admin: false);

    public static Rights Of(ApiKey key) =>
        key.Admin ? All : new(TextsOf(key.Read.Concat(key.Write)), TextsOf(key.Write), key.Monitor, Admin: false);

    private static string[] TextsOf(IEnumerable<KeyPrefix> prefixes) =>
        [.. prefixes.Select(prefix => prefix.ToString()).Distinct()];
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(Rights))]
internal sealed partial class RightsJson : JsonSerializerContext;
