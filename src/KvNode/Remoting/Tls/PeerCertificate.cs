using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvNode.Access;

namespace KvNode.Remoting.Tls;

/// <summary>A peer's certificate, and the result of building its chain.</summary>
/// <param name="Root">The SHA-256 of the public key at the end of the chain.</param>
/// <param name="Fault">Null when the chain is valid and ends at a trusted CA.</param>
internal sealed record PeerCertificate(X509Certificate2 Leaf, string Root, TlsNotice? Fault)
{
    public static PeerCertificate Of(X509Certificate2 leaf, X509Chain? chain, SslPolicyErrors errors) => new(
        leaf,
        KeyOf(chain?.ChainElements is [.., var last] ? last.Certificate : leaf),
        (errors & ~SslPolicyErrors.RemoteCertificateNameMismatch) == SslPolicyErrors.None ? null : FaultOf(chain));

    /// <summary>A CA keeps its key when its own certificate is renewed.</summary>
    public static string KeyOf(X509Certificate2 authority) =>
        Convert.ToHexString(SHA256.HashData(authority.GetPublicKey()));

    private static TlsNotice FaultOf(X509Chain? chain)
    {
        if (chain is not null && CertificateChecks.IsRekeyed(chain))
            return TlsNotice.RekeyedAuthority;
        if (Has(X509ChainStatusFlags.UntrustedRoot | X509ChainStatusFlags.PartialChain))
            return TlsNotice.UnknownAuthority;
        if (Has(X509ChainStatusFlags.NotTimeValid))
            return TlsNotice.Expired;
        return Has(X509ChainStatusFlags.NotValidForUsage) ? TlsNotice.WrongUsage : TlsNotice.InvalidChain;

        bool Has(X509ChainStatusFlags flags) => chain?.ChainStatus.Any(one => (one.Status & flags) != 0) == true;
    }
}
