using System.Net;
using System.Net.ServerSentEvents;
using System.Text.Json.Nodes;
using System.Threading.Channels;

namespace KvBench.Watches;

/// <summary>Follows a key that has no value yet. Disposal throws if the watch has failed in the meantime.</summary>
internal sealed class Watcher : IAsyncDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stop = new();
    private readonly Channel<string> _versions = Channel.CreateUnbounded<string>();
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Task _following;

    /// <param name="key">A stream takes it as its prefix.</param>
    public Watcher(HttpClient node, WatchKind kind, string key) =>
        _following = kind == WatchKind.Stream ? Stream(node, key) : Poll(node, key);

    /// <summary>Done when a stream is synced. A long poll gives no such sign, and counts as open at once.</summary>
    public Task Opened() => UnlessFailed(_opened.Task);

    public Task Sees(string version) => UnlessFailed(_versions.Reader.ReadAllAsync().ContainsAsync(version).AsTask());

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        try
        {
            await _following;
        }
        catch (OperationCanceledException)
        {
            // The watch has lasted until now.
        }

        _stop.Dispose();
    }

    private Task UnlessFailed(Task awaited) => Task.WhenAny(awaited, _following).Unwrap().WaitAsync(Timeout);

    private async Task Stream(HttpClient node, string prefix)
    {
        await using var body = await node.GetStreamAsync($"/v0/watch?prefix={prefix}", _stop.Token);
        var last = "";
        await foreach (var item in SseParser.Create(body).EnumerateAsync(_stop.Token))
        {
            last = item.Data;
            if (item.EventType == "synced")
                _opened.TrySetResult();
            else if (item.EventType == "put")
                _versions.Writer.TryWrite((string)JsonNode.Parse(item.Data)!["version"]!);
        }

        throw new InvalidOperationException($"the stream of {prefix} ended with {last}");
    }

    private async Task Poll(HttpClient node, string key)
    {
        _opened.SetResult();
        for (var seen = "none"; ;)
        {
            using var answer = await node.GetAsync($"/v0/watch?id={key}&seen={seen}", _stop.Token);
            if (answer.StatusCode == HttpStatusCode.OK)
                _versions.Writer.TryWrite(seen = answer.Headers.ETag!.Tag.Trim('"'));
            else if (answer.StatusCode != HttpStatusCode.NotModified)
                throw new InvalidOperationException($"polling {key} got {await answer.Content.ReadAsStringAsync()}");
        }
    }
}

internal enum WatchKind
{
    Stream,
    Poll,
}
