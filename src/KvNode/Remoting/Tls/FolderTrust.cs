using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using KvNode.Access;

namespace KvNode.Remoting.Tls;

/// <summary>Trust under <c>--secure</c>: only the CAs that the folder holds at the moment.</summary>
internal sealed class FolderTrust(Func<NodeCredentials> current, PeerNames names) : IPeerTrust
{
    public SslStreamCertificateContext Own => current().Context;

    public X509ChainPolicy NewPolicy() => CertificateChecks.TrustOnly(current().Authorities);

    public void Expect(string host)
    {
        // Members and joiners meet the same rules.
    }

    public TlsNotice? RefusalOf(PeerCertificate peer, string? host)
    {
        if (peer.Fault is { } fault)
            return fault;
        if (!names.Allow(peer.Leaf))
            return TlsNotice.NameNotAllowed;
        return host is null || PeerNames.Names(peer.Leaf, host) ? null : TlsNotice.WrongHost;
    }

    public bool IsWithdrawn(PeerCertificate peer) =>
        !current().Authorities.Any(authority => PeerCertificate.KeyOf(authority) == peer.Root);
}
