using System.Text.Json;

namespace KvBench.Queues;

/// <summary>The value of a job's key.</summary>
/// <param name="Wait">The seconds for which a worker must have seen this version before it claims the job.</param>
internal sealed record JobValue(string Payload, int Attempts = 0, double Wait = 0)
{
    public static JobValue Of(ListedEntry entry) =>
        JsonSerializer.Deserialize<JobValue>(entry.Value.Span, JsonSerializerOptions.Web)!;

    public Put ToPut(string key) => new(key, JsonSerializer.SerializeToUtf8Bytes(this, JsonSerializerOptions.Web));
}
