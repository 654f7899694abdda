using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace KvNode.Access;

/// <summary>A certificate as a node presents it, and why a client might refuse it.</summary>
/// <param name="FirstToExpire">The certificate, or one of its issuers if that expires earlier.</param>
internal sealed record ServedChain(
    SslStreamCertificateContext Context, X509Certificate2 FirstToExpire, IReadOnlyList<Flaw> Flaws)
{
    public X509Certificate2 Leaf => Context.TargetCertificate;

    public DateTimeOffset Expires => FirstToExpire.NotAfter.ToUniversalTime();

    /// <returns>Null while a client can connect.</returns>
    public string? WhyUnusable(DateTimeOffset now) => now > Expires
        ? CertificateChecks.Validity(FirstToExpire, now)
        : Flaws.Where(flaw => flaw.RefusedBy == RefusedBy.AllClients)
            .Select(flaw => $"no client can use the certificate '{Leaf.Subject}': {flaw.Text}").FirstOrDefault();

    /// <param name="tolerated">Flaws that the clients already live with, and which so must not block a renewal.</param>
    /// <returns>Null if it may replace the certificate in use.</returns>
    public string? WhyWorse(IEnumerable<Flaw> tolerated) => Flaws.Except(tolerated)
        .Select(flaw => $"clients may refuse the certificate '{Leaf.Subject}': {flaw.Text}").FirstOrDefault();
}
