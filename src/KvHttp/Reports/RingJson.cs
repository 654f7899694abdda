using System.Text.Json;
using System.Text.Json.Serialization;

namespace KvHttp.Reports;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(RingShare))]
internal sealed partial class RingJson : JsonSerializerContext;
