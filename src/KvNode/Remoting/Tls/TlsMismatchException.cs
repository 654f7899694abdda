namespace KvNode.Remoting.Tls;

/// <summary>The peer has refused this node, or only one of the two uses TLS.</summary>
internal sealed class TlsMismatchException(string message) : IOException(message)
{
    /// <summary>The first byte of a TLS connection: the record type "handshake".</summary>
    public const byte HandshakeRecord = 0x16;

    private const int MajorVersion = 3;

    /// <param name="length">What the peer has sent where a valid frame length was due.</param>
    /// <returns>Null when that has nothing to do with TLS.</returns>
    public static TlsMismatchException? Of(int length)
    {
        if (((TlsNotice)length).Reason() is { } reason)
            return new($"the peer refused this node: {reason}");
        return (length & 0xFFFF) == (MajorVersion << 8 | HandshakeRecord)
            ? new("the peer uses TLS and this node does not; turn it on for all nodes or for none")
            : null;
    }
}
