using System.Net;
using Akka.Event;
using KvNode.Remoting.Sockets;
using KvNode.Remoting.Tls;

namespace KvNode.Remoting;

/// <summary>
/// Learns the names of the nodes behind an address, such as that of a service or a balancer. Akka.Remote delivers a
/// message only under the name that its receiver announces. Nodes say theirs in the handshake.
/// </summary>
/// <param name="system">The name of the nodes' actor system.</param>
internal sealed class NodeFinder(string system, PeerTls? tls, NameResolver names, TimeSpan limit, ILoggingAdapter log)
{
    private readonly Dialer _dialer = new(tls, log, isAnyNode: true);

    /// <summary>Not this node's name: the peer must not take this connection for that of a member.</summary>
    private readonly Address _caller = new(SocketTransport.SchemeOf(tls), system, "joining.invalid", 1);

    /// <summary>Asks all addresses of the name at once, and reports each result as it comes, on any thread.</summary>
    /// <param name="contact">As <c>host:port</c>.</param>
    public async Task FindAsync(string contact, Action<Result> report)
    {
        var uri = new Uri($"tcp://{contact}");
        using var timeout = new CancellationTokenSource(limit);
        try
        {
            var addresses = await names.ResolveAsync(uri.DnsSafeHost, timeout.Token);
            await Task.WhenAll(addresses.Select(async address => report(await AskAsync(uri, address, timeout.Token))));
        }
        catch (IOException e)
        {
            report(new Missed(contact, e.Message));
        }
    }

    private async Task<Result> AskAsync(Uri contact, IPAddress address, CancellationToken cancellation)
    {
        var endpoint = new IPEndPoint(address, contact.Port).ToString();
        try
        {
            await using var dialed =
                await _dialer.DialAsync(contact.DnsSafeHost, [address], contact.Port, cancellation);
            var stream = dialed.Stream;
            // No node is this target, so each answers with its name and closes.
            await Handshake.WriteAsync(stream, Handshake.WithTarget(Handshake.From(_caller), "?"), cancellation);
            return Handshake.Parse(await Handshake.ReadAsync(stream, cancellation)) is { } answer
                && answer.System == system
                ? new Found(answer.Node)
                : new Missed(endpoint, "not a node's remote port");
        }
        catch (Exception e) when (Dialer.IsFailure(e))
        {
            return new Missed(endpoint, e switch
            {
                OperationCanceledException => "timed out",
                EndOfStreamException => "closed the connection",
                _ => e.Message,
            });
        }
    }

    internal closed record Result;

    internal sealed record Found(string Node) : Result;

    internal sealed record Missed(string Address, string Reason) : Result;
}
