using Akka.Kv.Client.Transport.Http;

namespace Akka.Kv.Client.Transport.SendOnce;

/// <summary>Stands below all handlers of the application, and lets each write through once.</summary>
internal sealed class WriteGuard : DelegatingHandler
{
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        Exchange.Current?.TicketOf(request)?.Pass(Checkpoint.Guard, request);
        return base.SendAsync(request, cancellationToken);
    }
}
