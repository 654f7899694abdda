using System.Buffers.Binary;

namespace KvNode.Remoting.Tls;

internal static class TlsNotices
{
    /// <returns>Null when the notice is not a refusal.</returns>
    public static string? Reason(this TlsNotice notice) => notice switch
    {
        TlsNotice.TlsRequired => "TLS is required; turn it on for all nodes or for none",
        TlsNotice.NoCertificate => "no certificate was presented",
        TlsNotice.UnknownAuthority => "the certificate's CA is not trusted, or an intermediate is missing",
        TlsNotice.OtherAuthority =>
            $"the certificate is from another CA and names no known member; list it in {PeerNames.Key}",
        TlsNotice.Expired => "the certificate or its CA has expired or is not yet valid",
        TlsNotice.WrongUsage => "the certificate must allow both serverAuth and clientAuth",
        TlsNotice.WrongHost => "the certificate does not name its node's host",
        TlsNotice.NameNotAllowed => $"the certificate has no name that {PeerNames.Key} allows",
        TlsNotice.InvalidChain => "the certificate's chain is invalid; check it with openssl verify",
        TlsNotice.RekeyedAuthority =>
            "the two nodes' CAs have the same name but different keys, as after a renewal with a new key; "
            + "put both into ca.pem or ca.crt on every node, or renew all nodes' certificates. "
            + "With cert-manager, give the CA privateKey.rotationPolicy: Never",
        _ => null,
    };

    public static ValueTask SendAsync(this TlsNotice notice, Stream stream, CancellationToken cancellation)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, (int)notice);
        return stream.WriteAsync(bytes, cancellation);
    }
}
