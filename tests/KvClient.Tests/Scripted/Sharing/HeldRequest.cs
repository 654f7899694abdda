using System.IO.Pipelines;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Web;

namespace Akka.Kv.Client.Tests.Scripted.Sharing;

/// <summary>A request that waits at <see cref="HeldNodes"/>, and the ways to answer it.</summary>
internal sealed class HeldRequest
{
    private readonly TaskCompletionSource<HttpResponseMessage> _response =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly Pipe _lines = new(new(pauseWriterThreshold: 0));

    public required HttpRequestMessage Message { get; init; }

    /// <summary>Empty unless it is a batch.</summary>
    public required JsonNode[] Operations { get; init; }

    public required CancellationToken Aborted { get; init; }

    /// <summary>The span that the client's handlers see.</summary>
    public Activity? Span { get; } = Activity.Current;

    /// <summary>The ring's time that its answer tells, in Unix milliseconds.</summary>
    public long? RingTime { get; set; }

    public Uri Url => Message.RequestUri!;

    /// <summary>As in <c>a</c> for an ordinary request, and <c>[a b]</c> for a batch.</summary>
    public string Keys => HttpUtility.ParseQueryString(Url.Query)["id"]
        ?? $"[{string.Join(' ', Operations.Select(operation => operation["key"]))}]";

    public Task<HttpResponseMessage> Response => _response.Task;

    public static async Task<HeldRequest> Of(HttpRequestMessage message, CancellationToken aborted)
    {
        // The client would take a copy into memory for a handler's, and not for the sending.
        var wire = new Pipe(new(pauseWriterThreshold: 0));
        if (message.Content is { } content)
            await content.CopyToAsync(wire.Writer.AsStream(), aborted);
        await wire.Writer.CompleteAsync();
        var batch = message.Method == HttpMethod.Post
            ? await JsonNode.ParseAsync(wire.Reader.AsStream(), cancellationToken: aborted)
            : null;
        return new()
        {
            Message = message,
            Operations = [.. batch?["operations"]!.AsArray().OfType<JsonNode>() ?? []],
            Aborted = aborted,
        };
    }

    public string? Header(string name) => Message.Headers.TryGetValues(name, out var values) ? values.Single() : null;

    /// <summary>The result of a success: a get finds its own key as the value, and a put gets the version 7.</summary>
    public JsonObject Success(int index)
    {
        var key = (string)Operations[index]["key"]!;
        var (status, value) = (string)Operations[index]["op"]! switch
        {
            "get" => (200, Convert.ToBase64String(Encoding.UTF8.GetBytes(key))),
            "put" => (201, null),
            _ => (202, null),
        };
        return new() { ["key"] = key, ["status"] = status, ["version"] = $"{7:x16}", ["value"] = value };
    }

    public JsonObject Problem(int index, int status, string type, string? outcome = null) => new()
    {
        ["key"] = (string)Operations[index]["key"]!,
        ["status"] = status,
        ["problem"] = JsonNode.Parse(Reply.ProblemJson(status, type, outcome)),
    };

    /// <summary>Sends one result of a stream; by default a <see cref="Success"/>.</summary>
    public Task Send(int index, JsonObject? result = null)
    {
        result ??= Success(index);
        result["index"] = index;
        return SendText(result.ToJsonString() + "\n");
    }

    public async Task SendText(string text)
    {
        if (!Response.IsCompleted)
            Answer(200, new StreamContent(_lines.Reader.AsStream()), "application/x-ndjson");
        await _lines.Writer.WriteAsync(Encoding.UTF8.GetBytes(text));
    }

    /// <param name="error">Null ends the stream as if it were whole.</param>
    public void End(Exception? error = null) => _lines.Writer.Complete(error);

    /// <summary>Lets all its operations succeed. An ordinary get finds the value <c>alone</c>.</summary>
    public async Task Succeed()
    {
        if (Operations.Length == 0)
            Answer(Message.Method == HttpMethod.Get ? 200 : 201, new StringContent("alone"), "text/plain");
        for (var index = 0; index < Operations.Length; index++)
            await Send(index);
        End();
    }

    public void Refuse(int status, string type, TimeSpan? retryAfter = null) => Answer(
        status, new StringContent(Reply.ProblemJson(status, type)), "application/problem+json", retryAfter);

    public void Answer(int status, HttpContent content, string type, TimeSpan? retryAfter = null)
    {
        content.Headers.ContentType = new(type);
        var response = new HttpResponseMessage((HttpStatusCode)status)
        {
            Content = content,
            Headers = { ETag = new($"\"{1:x16}\""), RetryAfter = retryAfter is { } pause ? new(pause) : null },
        };
        if (RingTime is { } time)
            response.Headers.Add("Kv-Time", $"{time}");
        _response.SetResult(response);
    }
}
