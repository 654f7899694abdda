namespace KvBench.Caching;

/// <summary>Counts the HTTP requests of a client, whose handlers are replaced from time to time.</summary>
internal sealed class RequestCounter
{
    private long _count;

    public long Count => Interlocked.Read(ref _count);

    public DelegatingHandler NewHandler() => new Handler(this);

    private sealed class Handler(RequestCounter owner) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
        {
            Interlocked.Increment(ref owner._count);
            return base.SendAsync(request, token);
        }
    }
}
