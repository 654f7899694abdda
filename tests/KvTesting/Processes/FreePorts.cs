using System.Net;
using System.Net.Sockets;

namespace KvTesting.Processes;

/// <summary>
/// Ports for processes that must know one another's before they start. They are below the range from which the kernel
/// takes the ports of outgoing connections, so that a port which is free now is still free when the process binds it,
/// also after a restart. Test runs keep out of each other's way by claiming blocks of ports: a block belongs to whoever
/// has bound its first number as a UDP port.
/// </summary>
public static class FreePorts
{
    private const int First = 20_000;
    private const int End = 32_000;
    private const int BlockSize = 100;

    /// <summary>Open until the process ends.</summary>
    private static readonly List<Socket> Claims = [];

    private static int _next;
    private static int _blockEnd;

    public static int Next() => Take(1);

    /// <returns>The first of ten ports that differ only in their last digit.</returns>
    public static int NextTen() => Take(10);

    private static int Take(int count)
    {
        lock (Claims)
        {
            while (true)
            {
                var first = (_next + count - 1) / count * count;
                _next = first + count;
                if (_next > _blockEnd)
                    ClaimBlock();
                else if (Enumerable.Range(first, count).All(IsFree))
                    return first;
            }
        }
    }

    /// <summary>Prefers a higher block, so that a ring's addresses sort in the same order in every run.</summary>
    private static void ClaimBlock()
    {
        var blocks = Enumerable.Range(0, (End - First) / BlockSize).Select(block => First + block * BlockSize);
        foreach (var first in blocks.OrderBy(first => first < _blockEnd))
        {
            if (TryBind(first, SocketType.Dgram) is { } claim)
            {
                Claims.Add(claim);
                _next = first;
                _blockEnd = first + BlockSize;
                return;
            }
        }

        throw new InvalidOperationException($"no free port between {First} and {End}");
    }

    private static bool IsFree(int port)
    {
        using var socket = TryBind(port, SocketType.Stream);
        return socket is not null;
    }

    private static Socket? TryBind(int port, SocketType type)
    {
        var protocol = type == SocketType.Stream ? ProtocolType.Tcp : ProtocolType.Udp;
        var socket = new Socket(AddressFamily.InterNetwork, type, protocol);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            return null;
        }
    }
}
