using System.Net;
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
    private const int BufferSize = 64 * 1024;

    private readonly TaskCompletionSource<Network> _network = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Listener _listener;

    public Relay() => _listener = new Listener(RelayAsync);

    public int Port => _listener.Port;

    /// <summary>Where the node listens.</summary>
    public int Target { get; } = FreePorts.Next();

    private string Address => _listener.Address;

    public void JoinTo(Network network) => _network.SetResult(network);

    public void Dispose() => _listener.Dispose();

    private async Task RelayAsync(TcpClient dialler, CancellationToken end)
    {
        using var node = new TcpClient();
        var network = await _network.Task.WaitAsync(end);
        var first = new byte[BufferSize];
        var length = await dialler.GetStream().ReadAsync(first, end);
        var from = DiallerIn(network, first[..length]);
        var (there, back) = (network.Between(from, Address), network.Between(Address, from));

        await there.Passable.WaitAsync(end);
        await node.ConnectAsync(IPAddress.Loopback, Target, end);
        await node.GetStream().WriteAsync(first.AsMemory(0, length), end);
        await await Task.WhenAny(PassAsync(dialler, node, there, end), PassAsync(node, dialler, back, end));
    }

    private static async Task PassAsync(TcpClient from, TcpClient to, Link link, CancellationToken end)
    {
        var buffer = new byte[BufferSize];
        int length;
        do
        {
            length = await from.GetStream().ReadAsync(buffer, end);
            await link.Passable.WaitAsync(end);
            await to.GetStream().WriteAsync(buffer.AsMemory(0, length), end);
        }
        while (length > 0);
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
