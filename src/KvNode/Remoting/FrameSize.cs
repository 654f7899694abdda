namespace KvNode.Remoting;

/// <summary>How large the messages between nodes may be, in bytes.</summary>
internal static class FrameSize
{
    public const string Key = "akka.remote.dot-netty.tcp.maximum-frame-size";

    /// <summary>The most that a node can be configured to allow for a value, or for a page of a range.</summary>
    public const int LargestContent = 1 << 30;

    /// <summary>Room besides the value or page: key, version, actor paths. A handshake needs no more either.</summary>
    public const int Overhead = 64 * 1024;

    /// <summary>Fits every value that any node may ever have stored. No buffer is allocated by this size.</summary>
    public const int Default = LargestContent + Overhead;
}
