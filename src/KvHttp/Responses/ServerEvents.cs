using System.Buffers;
using System.Text;

namespace KvHttp.Responses;

/// <summary>
/// Frames server-sent events (HTML Standard, 9.2) whose data is one line. <c>SseFormatter</c> would flush after each
/// event, and keep two copies of the largest one for as long as the stream is open, outside the memory budget.
/// </summary>
internal static class ServerEvents
{
    public const string Route = "/v0/watch";

    private const string MediaType = "text/event-stream";

    /// <summary>
    /// True if a refusal must be sent as an <c>end</c> event: <c>EventSource</c> reconnects after a stream has ended,
    /// but never after a status other than 200.
    /// </summary>
    public static bool MustCarry(HttpRequest request, ProblemDocument problem) =>
        problem.Status is 429 or 503 or 504
        && request is { Method: "GET", Path.Value: Route } && request.Query.ContainsKey("prefix")
        && request.Accepts(MediaType);

    public static async ValueTask RefuseAsync(HttpContext context, ProblemDocument problem)
    {
        // The audit log would otherwise record the status 200.
        context.Features.Set(problem);
        await StartAsync(context, problem.RetryAfter);
        WriteEnd(context, problem);
    }

    /// <summary>Null unless the client has sent one.</summary>
    public static string? LastId(HttpRequest request) =>
        request.Headers["Last-Event-ID"].ToString() is { Length: > 0 } id ? id : null;

    /// <param name="retry">How long the client should wait before it reconnects; null = as before.</param>
    public static async Task StartAsync(HttpContext context, TimeSpan? retry)
    {
        context.Response.Headers.ContentType = MediaType + ContentTypes.InUtf8;
        context.ForbidBuffering();
        context.CloseAfterwards();
        await context.Response.StartAsync();
        if (context.Request.Method is "HEAD")
            return;
        var body = context.Response.BodyWriter;
        if (retry is { } wait)
            WriteField(body, "retry", $"{(long)wait.TotalMilliseconds}");
        // By the standard each connection begins with an empty id, so its first event would erase the client's token.
        if (LastId(context.Request) is { } id && !id.Any(char.IsControl))
            WriteField(body, "id", id);
        body.Write("\n"u8);
    }

    /// <summary>The caller writes the data, and then calls <see cref="EndEvent"/>.</summary>
    /// <param name="id">Null leaves the client's last id as it is.</param>
    public static void BeginEvent(IBufferWriter<byte> body, string type, string? id = null)
    {
        WriteField(body, "event", type);
        if (id is not null)
            WriteField(body, "id", id);
        body.Write("data: "u8);
    }

    public static void EndEvent(IBufferWriter<byte> body) => body.Write("\n\n"u8);

    /// <summary>Writes a stream's last event, and leaves the problem as a feature for the metrics.</summary>
    public static void WriteEnd(HttpContext context, ProblemDocument problem)
    {
        context.Features.Set(problem);
        var body = context.Response.BodyWriter;
        BeginEvent(body, "end");
        body.Write(problem.Json.Span);
        EndEvent(body);
    }

    private static void WriteField(IBufferWriter<byte> body, string name, string value) =>
        Encoding.UTF8.GetBytes($"{name}: {value}\n", body);
}
