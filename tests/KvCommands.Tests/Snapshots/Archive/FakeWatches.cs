using System.IO.Pipelines;
using System.Net;
using System.Text.Json;
using System.Threading.Channels;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>Puts <c>/v0/watch</c> in front of a ring. The test writes each stream's events.</summary>
internal sealed class FakeWatches(HttpMessageHandler ring) : DelegatingHandler(ring)
{
    private readonly Channel<FakeStream> _opened = Channel.CreateUnbounded<FakeStream>();

    /// <summary>Answers in place of a stream; null = a stream opens.</summary>
    public Func<HttpResponseMessage?> Fault { get; set; } = () => null;

    public Task<FakeStream> NextAsync() => _opened.Reader.ReadAsync().AsTask().WaitAsync(Eventually.Patience);

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
    {
        if (request.RequestUri!.AbsolutePath != "/v0/watch")
            return base.SendAsync(request, token);
        if (Fault() is { } fault)
            return Task.FromResult(fault);
        var pipe = new Pipe(new(pauseWriterThreshold: 0));
        var content = new StreamContent(pipe.Reader.AsStream());
        content.Headers.ContentType = new("text/event-stream");
        var position = request.Headers.TryGetValues("Last-Event-ID", out var ids) ? ids.Single() : null;
        _opened.Writer.TryWrite(new(position, pipe.Writer));
        return Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK) { Content = content });
    }
}

/// <param name="Position">Where the follower has asked to resume.</param>
internal sealed record FakeStream(string? Position, PipeWriter Writer)
{
    public Task<bool> ResetAsync() => SendAsync("reset", "", new { });

    public Task<bool> PutAsync(string key, string value) =>
        SendAsync("put", id: null, new { key, version = "1a1fc30134807e32", value = Encoding.UTF8.GetBytes(value) });

    public Task<bool> SyncAsync(string position, DateTimeOffset now) =>
        SendAsync("synced", position, new { at = now.ToUnixTimeMilliseconds() });

    /// <returns>False once the follower has closed the stream.</returns>
    public Task<bool> CutAsync(string position, DateTimeOffset now) => SendAsync(
        "synced", position, new { cut = new { completeUntil = now.ToUnixTimeMilliseconds() } });

    private async Task<bool> SendAsync(string type, string? id, object data)
    {
        var text = $"event: {type}\n{(id is null ? "" : $"id: {id}\n")}data: {JsonSerializer.Serialize(data)}\n\n";
        return !(await Writer.WriteAsync(Encoding.UTF8.GetBytes(text))).IsCompleted;
    }
}
