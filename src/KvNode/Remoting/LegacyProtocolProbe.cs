using System.Buffers.Binary;
using System.Net;
using Akka.Event;
using KvNode.Remoting.Sockets;
using KvNode.Remoting.Tls;

namespace KvNode.Remoting;

/// <summary>
/// Detects a peer that runs release 1.0.0, by its legacy protocol. Sends a hello with an unknown version, which such a
/// peer answers with a specific refusal. Any other peer stays silent or sends something else.
/// </summary>
/// <param name="tls">Null when the nodes do not encrypt.</param>
/// <param name="timeout">How long the peer may take to answer.</param>
internal sealed class LegacyProtocolProbe(PeerTls? tls, TimeSpan timeout, TimeProvider time)
{
    private const byte Hello = 1;
    private const byte Refusal = 3;
    private const byte WrongVersion = 6;

    /// <summary>The size of a frame's length prefix; the length excludes the prefix.</summary>
    private const int LengthBytes = 4;

    /// <summary>A hello frame: the magic bytes, and a protocol version that no release used.</summary>
    private static readonly byte[] Probe = [6, 0, 0, 0, Hello, (byte)'A', (byte)'K', (byte)'K', (byte)'V', 0];

    private readonly NameResolver _names = new(Dns.GetHostAddresses, NoLogger.Instance);
    private readonly Dialer _dialer = new(tls, NoLogger.Instance);

    /// <param name="address">The peer's remoting address, as <c>host:port</c>.</param>
    public async Task<bool> RunsAtAsync(string address)
    {
        var uri = new Uri($"tcp://{address}");
        using var limit = new CancellationTokenSource(timeout, time);
        try
        {
            var addresses = await _names.ResolveAsync(uri.DnsSafeHost, limit.Token);
            await using var dialed = await _dialer.DialAsync(uri.DnsSafeHost, addresses, uri.Port, limit.Token);
            var connection = dialed.Stream;
            await connection.WriteAsync(Probe, limit.Token);
            var answer = new byte[LengthBytes + 2];
            await connection.ReadExactlyAsync(answer, limit.Token);
            return answer[LengthBytes..] is [Refusal, WrongVersion]
                && BinaryPrimitives.ReadInt32LittleEndian(answer) is > 2 and < 4096;
        }
        catch (Exception e) when (Dialer.IsFailure(e))
        {
            // The peer is down, slow or not a node: in any case, it did not answer in the legacy protocol.
            return false;
        }
    }
}
