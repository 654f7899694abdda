using System.Net.Sockets;

namespace KvPlatform;

/// <summary>Options of a TCP socket that .NET has no name for.</summary>
internal static class TcpOptions
{
    /// <summary>Linux's <c>TCP_USER_TIMEOUT</c>, in milliseconds.</summary>
    private const int UserTimeout = 18;

    /// <summary>Ends the connection when sent data stays unacknowledged for this long. Only on Linux.</summary>
    public static void LimitUnacknowledged(Socket socket, TimeSpan limit)
    {
        if (!OperatingSystem.IsLinux())
            return;
        try
        {
            var milliseconds = BitConverter.GetBytes((int)limit.TotalMilliseconds);
            socket.SetRawSocketOption((int)ProtocolType.Tcp, UserTimeout, milliseconds);
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.ProtocolOption)
        {
            // An emulated kernel may lack the option. The peer monitor then redials, a little later.
        }
    }
}
