namespace Akka.Kv.Client.Tests.Live;

/// <summary>Counts the shared requests that a node has answered with a stream.</summary>
internal sealed class BatchCounter(HttpMessageHandler? inner = null)
    : DelegatingHandler(inner ?? new SocketsHttpHandler())
{
    private int _count;

    public int Count => Volatile.Read(ref _count);

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await base.SendAsync(request, cancellationToken);
        if (response.Content.Headers.ContentType?.MediaType is "application/x-ndjson")
            Interlocked.Increment(ref _count);
        return response;
    }
}
