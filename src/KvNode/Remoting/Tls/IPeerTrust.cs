using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace KvNode.Remoting.Tls;

/// <summary>The certificate that this node presents, and those that it accepts.</summary>
internal interface IPeerTrust
{
    SslStreamCertificateContext Own { get; }

    /// <summary>For one handshake only: <see cref="SslStream"/> adds the usage and the peer's intermediates.</summary>
    X509ChainPolicy NewPolicy();

    /// <summary>Tells that this node dials the host as a member.</summary>
    void Expect(string host);

    /// <param name="host">The host that was dialled, or that a caller claims. Null = any node may answer.</param>
    /// <returns>Null when the peer is trusted.</returns>
    TlsNotice? RefusalOf(PeerCertificate peer, string? host);

    /// <summary>Whether the CA of an accepted peer has been removed since.</summary>
    bool IsWithdrawn(PeerCertificate peer);
}
