using System.Net.Sockets;

namespace KvPlatform;

/// <summary>Windows sets ranges of ports aside, as for Hyper-V, and says only that access is denied.</summary>
internal static class ReservedPorts
{
    /// <summary>The message of a failed start, with a remedy if it may be due to such a port.</summary>
    public static string Explain(Exception failure) => Explain(failure, OperatingSystem.IsWindows());

    public static string Explain(Exception failure, bool onWindows) =>
        onWindows && failure.GetBaseException() is SocketException { SocketErrorCode: SocketError.AccessDenied }
            ? $"{failure.Message.TrimEnd('.')}. Windows may have reserved the port; choose one outside the ranges "
                + "that this lists: netsh interface ipv4 show excludedportrange protocol=tcp"
            : failure.Message;
}
