using System.Text.Json.Serialization;

namespace KvMessages.Admin;

/// <summary>Reports as JSON, for clients and between nodes: names in camelCase, nothing for null.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true)]
[JsonSerializable(typeof(NodeReport))]
[JsonSerializable(typeof(ClusterReport))]
[JsonSerializable(typeof(KeyReport))]
[JsonSerializable(typeof(SlowReport))]
public sealed partial class AdminJson : JsonSerializerContext;
