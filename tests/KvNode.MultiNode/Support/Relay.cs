using System.Net.Sockets;
using System.Text;
using KvTesting.Network;

namespace KvNode.MultiNode.Support;

/// <summary>
/// The port under which the others reach a node: passes the bytes of each connection on to the port where the node
/// really listens, as far as the <see cref="Network"/> lets them. The first bytes of a connection say who has dialled.
/// </summary>
internal sealed class Relay : IDisposable
{
    private const int MaxHelloSize = 64 * 1024;

    private readonly TaskCompletionSource<Network> _network = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TcpProxy _proxy;

    public Relay() => _proxy = new TcpProxy(Choose);

    public int Port => _proxy.Port;

    /// <summary>Where the node listens.</summary>
    public int Target { get; } = FreePorts.Next();

    private string Address => _proxy.Address;

    public void JoinTo(Network network) => _network.SetResult(network);

    public void Dispose() => _proxy.Dispose();

    private async Task<Route> Choose(Socket dialler, CancellationToken end)
    {
        var network = await _network.Task.WaitAsync(end);
        var first = new byte[MaxHelloSize];
        var length = await dialler.ReceiveAsync(first.AsMemory(), SocketFlags.Peek, end);
        var from = DiallerIn(network, first[..length]);
        var (there, back) = (network.Between(from, Address), network.Between(Address, from));

        // The node must not even see a connection over a link that is cut.
        await there.Passable.WaitAsync(end);
        return new(Target) { ToServer = there.Pass, ToCaller = back.Pass };
    }

    private string? DiallerIn(Network network, byte[] hello) => network.Addresses.FirstOrDefault(address =>
        address != Address && hello.AsSpan().IndexOf(Introduction(address)) >= 0);

    /// <summary>Host and port as the fields 2 and 3 of remoting's first message have them.</summary>
    private static byte[] Introduction(string address)
    {
        var uri = new Uri($"tcp://{address}");
        using var field = new MemoryStream();
        using var writer = new BinaryWriter(field);
        writer.Write(Encoding.ASCII.GetBytes(uri.Host));
        writer.Write((byte)(3 << 3));
        writer.Write7BitEncodedInt(uri.Port);
        return field.ToArray();
    }
}
