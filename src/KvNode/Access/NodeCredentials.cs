using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using KvPlatform;

namespace KvNode.Access;

/// <summary>
/// A node's certificate with its private key, and the CAs that it trusts. Replaced credentials are not
/// disposed, since a handshake may still use them.
/// </summary>
internal sealed record NodeCredentials(ServedChain Chain, X509Certificate2Collection Authorities)
{
    /// <summary>Checks nothing.</summary>
    public NodeCredentials(
        X509Certificate2 certificate, X509Certificate2Collection intermediates, X509Certificate2Collection authorities)
        : this(new(TlsKeyStore.ContextOf(certificate, intermediates), certificate, []), authorities)
    {
    }

    public X509Certificate2 Certificate => Chain.Leaf;

    public SslStreamCertificateContext Context => Chain.Context;

    /// <param name="peerHost">The name that peers expect in the certificate; null if only clients see it.</param>
    /// <param name="inUse">Null at the start, when flaws are tolerated.</param>
    /// <exception cref="SettingsException">A file is unusable, or others would refuse the certificate.</exception>
    public static NodeCredentials Load(
        CertificateFiles files, string? peerHost, NodeCredentials? inUse, DateTimeOffset now)
    {
        var authorities = Pem.CertificatesIn(files.Authorities);
        var file = files.Own.Certificate;
        return files.Own.Open((own, intermediates) =>
        {
            // An intermediate may also be among the CAs.
            var issuers = CertificateChecks.Newest([.. intermediates, .. authorities], now);
            file.Require(CertificateChecks.Chain(own, issuers, authorities, now, out var path));
            foreach (var link in path)
                file.Require(CertificateChecks.Usage(link, asClient: peerHost is not null));
            if (peerHost is not null)
                file.Require(CertificateChecks.Name(own, peerHost));
            var context = TlsKeyStore.ContextOf(own, issuers);
            var chain = new ServedChain(
                context, FirstToExpire(path, [.. context.IntermediateCertificates], authorities),
                [.. ClientRules.FlawsOf(path), .. FlawsOfName(own, peerHost), .. TrialHandshake.FlawsOf(context)]);
            if (inUse is not null)
                file.Require(chain.WhyWorse(inUse.Chain.Flaws));
            return new NodeCredentials(chain, authorities);
        });
    }

    private static IEnumerable<Flaw> FlawsOfName(X509Certificate2 own, string? host)
    {
        if (host is not null && !own.MatchesHostname(host.Trim('[', ']'), allowCommonName: false))
            yield return new($"only its common name is {host}; reissue it with that as a subject alternative name");
    }

    /// <summary>An issuer's expiry does not count if another path takes over then, as to a renewed root.</summary>
    private static X509Certificate2 FirstToExpire(
        IReadOnlyList<X509Certificate2> path, X509Certificate2Collection presented,
        X509Certificate2Collection authorities)
    {
        var first = path.MinBy(link => link.NotAfter)!;
        if (first.NotAfter == path[0].NotAfter)
            return first;
        var afterwards = first.NotAfter.ToUniversalTime().AddSeconds(1);
        return CertificateChecks.Chain(path[0], presented, authorities, afterwards, out var next) is null
            ? FirstToExpire(next, presented, authorities)
            : first;
    }
}
