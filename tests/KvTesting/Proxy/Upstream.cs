using System.Text;
using System.Text.Json.Nodes;

namespace KvTesting.Proxy;

/// <summary>The proxy's side towards the nodes.</summary>
public static class Upstream
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { MaxResponseDrainSize = 0 })
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    public static async Task<Message> Ask(Uri node, Message request, CancellationToken end)
    {
        using var response = await Send(node, request, end);
        var body = await response.Content.ReadAsByteArrayAsync(end);
        return HeadOf(response) with { Body = Encoding.Latin1.GetString(body) };
    }

    public static async Task<HttpResponseMessage> Send(Uri node, Message request, CancellationToken end)
    {
        var words = request.StartLine.Split(' ');
        using var message = new HttpRequestMessage(new(words[0]), new Uri(node, words[1]));
        // .NET itself may repeat a request that has no content.
        if (message.Method != HttpMethod.Get)
            message.Content = new ByteArrayContent(Encoding.Latin1.GetBytes(request.Body));
        foreach (var (name, value) in request.EndToEnd)
        {
            if (!message.Headers.TryAddWithoutValidation(name, value))
                message.Content?.Headers.TryAddWithoutValidation(name, value);
        }

        return await Http.SendAsync(message, HttpCompletionOption.ResponseHeadersRead, end);
    }

    public static Message HeadOf(HttpResponseMessage response) => Message.Response(
        (int)response.StatusCode,
        response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated)
            .Select(header => (header.Key, header.Value.ToString())),
        body: "");

    /// <returns>
    /// For a batch or a transaction, the keys of the operations that have succeeded, except gets and checks. For
    /// another write that has succeeded, its start line.
    /// </returns>
    public static string[] WrittenBy(Message request, Message answer)
    {
        if (answer.Status >= 300)
            return [];
        if (!request.StartLine.StartsWith("POST ", StringComparison.Ordinal))
            return [request.StartLine];
        return [.. OperationsOf(request).Zip(ResultsOf(answer))
            .Where(pair => (string?)pair.First!["op"] is not ("get" or "check") && (int)pair.Second["status"]! < 300)
            .Select(pair => (string)pair.First!["key"]!)];
    }

    /// <returns>In the order of the operations, also if they were streamed.</returns>
    public static IEnumerable<JsonNode> ResultsOf(Message answer) => answer.IsJsonLines
        ? answer.Body.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonNode.Parse(line)!)
            .OrderBy(result => (int)result["index"]!)
        : JsonNode.Parse(answer.Body)!["results"]!.AsArray().OfType<JsonNode>();

    public static JsonArray OperationsOf(Message request) => JsonNode.Parse(request.Body)!["operations"]!.AsArray();
}
