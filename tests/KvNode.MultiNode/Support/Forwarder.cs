using System.Net;
using System.Net.Sockets;
using KvTesting.Network;

namespace KvNode.MultiNode.Support;

/// <summary>A forwarded port or a TCP balancer.</summary>
internal static class Forwarder
{
    /// <param name="nextPort">Picks the port of this machine that a new connection goes to.</param>
    public static Listener To(Func<int> nextPort) => new(async (caller, end) =>
    {
        using var server = new TcpClient();
        await server.ConnectAsync(IPAddress.Loopback, nextPort(), end);
        var (near, far) = (caller.GetStream(), server.GetStream());
        await await Task.WhenAny(near.CopyToAsync(far, end), far.CopyToAsync(near, end));
    });
}
