using KvHttp.Settings;
using KvHttp.Tests.Batches;

namespace KvHttp.Tests.OpenApi;

internal static class BatchProvocation
{
    public static async Task<RawResponse> ProvokeAsync(HttpSettings settings, string problem)
    {
        await using var listener = await Listener.StartAsync(problem switch
        {
            "batch-too-large" => settings with { Batch = new() { MaxOperations = 1 } },
            "value-too-large" => settings with { MaxValueSize = 1 },
            "unavailable" => settings with { Batch = new() { MaxOpen = 0 } },
            _ => settings,
        });
        var example = ApiDescription.At(
            "paths", "/v0/batch", "post", "requestBody", "content", "application/json", "example").GetRawText();
        return await (problem switch
        {
            "bad-batch" => listener.PostAsync("{}"),
            "bad-parameter" => listener.PostAsync(example, "?ack=9"),
            "length-required" => listener.PostAsync(null),
            "media-type-unsupported" => listener.PostAsync(example, headers: "Content-Type: text/plain"),
            "content-encoding-unsupported" =>
                listener.PostAsync(example, headers: Batch.Json + "\r\nContent-Encoding: gzip"),
            _ => listener.PostAsync(example),
        });
    }
}
