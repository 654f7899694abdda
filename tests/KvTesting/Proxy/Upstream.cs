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

    /// <summary>A batch or a transaction has written if any operation but a get or a check has succeeded.</summary>
    public static bool HasWritten(Message request, Message answer)
    {
        if (answer.Status >= 300 || !request.StartLine.StartsWith("POST ", StringComparison.Ordinal))
            return answer.Status < 300;
        return OperationsOf(request).Zip(JsonNode.Parse(answer.Body)!["results"]!.AsArray())
            .Any(pair => (string?)pair.First!["op"] is not ("get" or "check") && (int)pair.Second!["status"]! < 300);
    }

    public static JsonArray OperationsOf(Message request) => JsonNode.Parse(request.Body)!["operations"]!.AsArray();
}
