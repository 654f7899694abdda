using Akka.Kv.Client.Transport.Http;

namespace Akka.Kv.Client.Transport.SendOnce;

/// <summary>Sits below all handlers of the application, and lets each write through once.</summary>
internal sealed class WriteGuard : DelegatingHandler
{
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken) =>
        Exchange.Current?.TicketOf(request) is { } ticket
            ? SendOnceAsync(request, ticket, cancellationToken)
            : base.SendAsync(request, cancellationToken);

    private static bool EndsInSockets(HttpMessageHandler? handler) => handler is DelegatingHandler outer
        ? EndsInSockets(outer.InnerHandler)
        : handler is SocketsHttpHandler or HttpClientHandler;

    private async Task<HttpResponseMessage> SendOnceAsync(
        HttpRequestMessage request, WriteTicket ticket, CancellationToken cancellationToken)
    {
        ticket.EnterGuard(request, isSenderKnown: EndsInSockets(InnerHandler));
        try
        {
            return await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            ticket.LeaveGuard();
        }
    }
}
