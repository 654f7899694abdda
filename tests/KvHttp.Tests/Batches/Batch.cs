using System.Text.Json.Nodes;

namespace KvHttp.Tests.Batches;

/// <summary>Writes and sends batches. Single quotes stand for double ones, and each character for a byte.</summary>
internal static class Batch
{
    public const string Json = "Content-Type: application/json";

    public static string Of(params IEnumerable<string> operations) =>
        $"{{'operations':[{string.Join(',', operations)}]}}";

    public static string Puts(int count, int size = 2) => Of(Enumerable.Range(0, count)
        .Select(i => $"{{'op':'put','key':'k{i}','value':'{Convert.ToBase64String(new byte[size])}'}}"));

    public static string Gets(int count) => Of(Enumerable.Range(0, count).Select(i => $"{{'op':'get','key':'k{i}'}}"));

    public static string Request(string? body, string query = "", string headers = Json, string path = "/v0/batch") =>
        Listener.Request("POST", path + query, body?.Replace('\'', '"'), headers);

    public static async Task<RawResponse> PostAsync(
        this Listener listener, string? body, string query = "", string headers = Json, string path = "/v0/batch")
    {
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Request(body, query, headers, path));
        var response = await client.ReadAsync();
        return response.Status == 200
            ? response with { Body = [.. (await client.ReadChunksAsync()).SelectMany(chunk => chunk)] }
            : response;
    }

    public static Task<RawResponse> TransactAsync(
        this Listener listener, string? body, string query = "", string headers = Json) =>
        listener.PostAsync(body, query, headers, "/v0/transaction");

    public static JsonNode[] Results(this RawResponse response)
    {
        Assert.True(response.Status == 200, response.Text);
        return [.. JsonNode.Parse(response.Body)!["results"]!.AsArray().OfType<JsonNode>()];
    }

    /// <summary>Each status with its outcome, as in <c>201, 503 not-applied</c>.</summary>
    public static string Outcomes(this RawResponse response) => string.Join(
        ", ", response.Results().Select(result => $"{result["status"]} {result["problem"]?["outcome"]}".Trim()));
}
