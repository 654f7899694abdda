using System.Net.ServerSentEvents;

namespace KvTesting.Load;

/// <summary>Follows a prefix over HTTP. It reads events only while a test waits for some.</summary>
public sealed class Watcher(string prefix) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { MaxResponseDrainSize = 0 });
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private HttpResponseMessage? _response;
    private IAsyncEnumerator<SseItem<string>> _events = null!;

    public WatchCopy Copy { get; } = new();

    /// <summary>Drops any earlier connection, and resumes as <c>EventSource</c> does.</summary>
    public async Task Connect(Uri node)
    {
        _response?.Dispose();
        using var request = new HttpRequestMessage(
            HttpMethod.Get, new Uri(node, $"/v0/watch?prefix={Uri.EscapeDataString(prefix)}"));
        request.Headers.Add("Accept", "text/event-stream");
        request.Headers.Add("Last-Event-ID", Copy.LastId);
        _response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        var body = await _response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync();
        _events = SseParser.Create(body).EnumerateAsync().GetAsyncEnumerator(_deadline.Token);
    }

    /// <returns>The copy at the next <c>synced</c>.</returns>
    public async Task<string> Synced()
    {
        await Until("synced");
        return Copy.ToString();
    }

    public async Task Reaches(string copy)
    {
        do
            await Until("synced");
        while (Copy.ToString() != copy);
    }

    /// <returns>The data of the next event of this type.</returns>
    public async Task<string> Until(string type)
    {
        try
        {
            while (await _events.MoveNextAsync())
            {
                var item = _events.Current;
                Copy.Apply(item);
                if (item.EventType == type)
                    return item.Data;
                Assert.True(item.EventType != "end", $"the stream ended before {type}: {item.Data}");
            }
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"the awaited {type} did not come; the copy is: {Copy}");
        }

        throw new EndOfStreamException($"the stream broke off before {type}; the copy is: {Copy}");
    }

    public void Dispose()
    {
        _response?.Dispose();
        _http.Dispose();
        _deadline.Dispose();
    }
}
