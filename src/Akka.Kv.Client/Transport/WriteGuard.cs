namespace Akka.Kv.Client.Transport;

/// <summary>Stands below all handlers of the application, and lets each write through once.</summary>
internal sealed class WriteGuard : DelegatingHandler
{
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        // A handler may send requests of its own meanwhile, as for a token.
        if (Exchange.Current?.Write is { } ticket && request.Method != HttpMethod.Get && IsForStore(request.RequestUri))
            ticket.PassGuard(request.Content);
        return base.SendAsync(request, cancellationToken);
    }

    private static bool IsForStore(Uri? url) => url?.AbsolutePath.Contains("/v0/", StringComparison.Ordinal) == true;
}
