using System.Text.Json;
using System.Text.Json.Serialization;

namespace KvHttp.Reports;

/// <summary><c>/v0/ring</c>: lets a client send a key's requests to its replicas. It asks no other node.</summary>
internal sealed class RingRoute(Func<RingShare> share)
{
    public ValueTask HandleAsync(HttpContext context) => context.SendAsync(
        200, ContentTypes.Json, JsonSerializer.SerializeToUtf8Bytes(share(), RingJson.Default.RingShare));
}

/// <param name="Zone">Null if the node has none.</param>
/// <param name="Partitions">
/// The partitions of which the node is a replica with the default <c>from</c>, ascending.
/// </param>
internal sealed record RingShare(string? Zone, IReadOnlyList<int> Partitions);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(RingShare))]
internal sealed partial class RingJson : JsonSerializerContext;
