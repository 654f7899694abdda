using System.Globalization;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using KvPlatform;

namespace KvNode.Access;

/// <summary>The optional certificate for HTTPS clients. Its issuers never become CAs for peers.</summary>
/// <param name="Chain">Null if there is none.</param>
/// <param name="Fault">Why there is none, although the node started with its files.</param>
internal sealed record HttpsCredentials(ServedChain? Chain, string? Fault = null)
{
    /// <param name="files">Null if the folder has neither.</param>
    /// <param name="inUse">Null at the start, when flaws are tolerated.</param>
    /// <exception cref="SettingsException">A file is unusable, or clients would refuse the certificate.</exception>
    public static HttpsCredentials Load(PairFiles? files, HttpsCredentials? inUse, DateTimeOffset now)
    {
        if (files is null)
            return new(Chain: null);
        var file = files.Certificate;
        var chain = files.Open((own, issuers) => Check(file, own, CertificateChecks.Newest(issuers, now), now));
        if (inUse is not null)
            file.Require(chain.WhyWorse(inUse.ToleratedIn(chain, now)));
        return new(chain);
    }

    /// <param name="dialled">A name as a client sent it, or an address.</param>
    /// <returns>Null unless the certificate has that name.</returns>
    public SslStreamCertificateContext? For(string dialled)
    {
        try
        {
            // SslStream decodes an international name, but certificates hold its Punycode.
            return Chain?.Leaf.MatchesHostname(new IdnMapping().GetAscii(dialled)) == true ? Chain.Context : null;
        }
        catch (ArgumentException)
        {
            // It is not a host name, so no certificate has it.
            return null;
        }
    }

    /// <summary>The flaws that the next chain may have, and still replace the one in use.</summary>
    private IEnumerable<Flaw> ToleratedIn(ServedChain next, DateTimeOffset now)
    {
        // The chain in use is worth keeping, so the next one may have only the same flaws.
        if (Chain is not null && Chain.WhyUnusable(now) is null && !CertificateChecks.IsSelfIssued(Chain.Leaf))
            return Chain.Flaws;
        // Otherwise a mere doubt about the next chain's root is no reason to refuse it.
        return next.Flaws.Where(flaw => flaw.RefusedBy == RefusedBy.Unknown).Concat(Chain?.Flaws ?? []);
    }

    private static ServedChain Check(
        SecureFile file, X509Certificate2 own, X509Certificate2Collection issuers, DateTimeOffset now)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy = new()
        {
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            // The clients may trust a root that this machine lacks.
            VerificationFlags = X509VerificationFlags.AllowUnknownCertificateAuthority,
            VerificationTime = now.UtcDateTime,
        };
        chain.ChainPolicy.ExtraStore.AddRange(issuers);
        var isValid = chain.Build(own);
        var path = chain.ChainElements.Select(element => element.Certificate).ToList();
        foreach (var link in path)
            file.Require(CertificateChecks.Validity(link, now) ?? CertificateChecks.Usage(link, asClient: false));
        if (!isValid)
            throw file.Fault($"the chain is invalid ({CertificateChecks.StatusOf(chain)}); reissue the certificate");
        var context = TlsKeyStore.ContextOf(own, issuers);
        return new(
            context, path.MinBy(link => link.NotAfter)!,
            [.. ClientRules.FlawsOf(path), .. GapsIn(path), .. TrialHandshake.FlawsOf(context)]);
    }

    /// <summary>A missing intermediate looks like a root that only the clients have.</summary>
    private static IEnumerable<Flaw> GapsIn(List<X509Certificate2> path)
    {
        if (CertificateChecks.IsSelfIssued(path[0]))
            yield return new("it is self-signed; get one from the clients' CA", RefusedBy.Unknown);
        if (CertificateChecks.IsSelfIssued(path[^1]))
            yield break;
        if (path is [var leaf])
        {
            // Public CAs say where their issuer can be downloaded, and never sign with their roots.
            var looksPublic = leaf.Extensions.OfType<X509AuthorityInformationAccessExtension>().Any();
            yield return new(
                "its issuer is missing; append it to the file",
                looksPublic ? RefusedBy.SomeClients : RefusedBy.Unknown);
        }

        yield return new(
            "its chain reaches no root that this machine knows; append all its issuers to the file", RefusedBy.Unknown);
    }
}
