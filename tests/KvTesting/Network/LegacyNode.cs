using System.Buffers.Binary;
using System.Net.Sockets;

namespace KvTesting.Network;

/// <summary>
/// Answers connections as the remoting of release 1.0.0 does: what does not begin with its hello is cut off, and a
/// hello of another version is refused with a reason.
/// </summary>
public sealed class LegacyNode : IDisposable
{
    private const byte Hello = 1;
    private static readonly byte[] Mark = [(byte)'A', (byte)'K', (byte)'K', (byte)'V'];

    private readonly Listener _listener = new(MeetAsync);

    public string Address => _listener.Address;

    public void Dispose() => _listener.Dispose();

    private static async Task MeetAsync(TcpClient caller, CancellationToken end)
    {
        var stream = caller.GetStream();
        var length = new byte[4];
        await stream.ReadExactlyAsync(length, end);
        var frame = new byte[BinaryPrimitives.ReadInt32LittleEndian(length)];
        await stream.ReadExactlyAsync(frame, end);
        if (frame[0] != Hello || !frame.AsSpan(1, 4).SequenceEqual(Mark) || frame[5] == 1)
            return;
        var text = "protocol version 0 is not spoken here, only 1"u8.ToArray();
        await stream.WriteAsync((byte[])[(byte)(text.Length + 3), 0, 0, 0, 3, 6, (byte)text.Length, .. text], end);
    }
}
