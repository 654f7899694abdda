using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace KvNode.Access;

/// <summary>
/// Finds out whether others would refuse a node's certificate. Each check returns what is wrong and what to do, or
/// null.
/// </summary>
internal static class CertificateChecks
{
    public const string ServerAuth = "1.3.6.1.5.5.7.3.1";
    public const string ClientAuth = "1.3.6.1.5.5.7.3.2";
    public const int MinRsaBits = 2048;

    private const string EllipticCurveKey = "1.2.840.10045.2.1";

    public static string? Validity(X509Certificate2 certificate, DateTimeOffset now)
    {
        if (now > certificate.NotAfter.ToUniversalTime())
            return $"the certificate '{certificate.Subject}' expired on {TextOf(certificate.NotAfter)}; renew it";
        return now < certificate.NotBefore.ToUniversalTime()
            ? $"the certificate '{certificate.Subject}' is not valid before {TextOf(certificate.NotBefore)}; "
                + "check this machine's clock, or wait until then"
            : null;
    }

    /// <summary>A certificate without the extension may be used for anything (RFC 5280, 4.2.1.12).</summary>
    /// <param name="asClient">The node also presents it when it dials a peer.</param>
    public static string? Usage(X509Certificate2 certificate, bool asClient)
    {
        if (certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>().FirstOrDefault() is not { } extension)
            return null;
        var usages = extension.EnhancedKeyUsages.Cast<Oid>().Select(usage => usage.Value).ToList();
        var lacks = $"the certificate '{certificate.Subject}' lacks the extended key usage";
        if (!usages.Contains(ServerAuth))
            return $"{lacks} serverAuth; reissue it with serverAuth{(asClient ? " and clientAuth" : "")}";
        return asClient && !usages.Contains(ClientAuth)
            ? $"{lacks} clientAuth, which a node needs to dial its peers; reissue it with serverAuth and clientAuth"
            : null;
    }

    public static string? Algorithm(X509Certificate2 certificate)
    {
        using var rsa = certificate.GetRSAPublicKey();
        using var ecdsa = certificate.GetECDsaPublicKey();
        if (ecdsa is not null || rsa is { KeySize: >= MinRsaBits })
            return null;
        // .NET offers such a key for ECDSA only if its usage allows signing.
        return certificate.GetKeyAlgorithm() == EllipticCurveKey
            ? "the certificate's key usage lacks digitalSignature; reissue it with that usage"
            : $"the certificate's key is not supported; reissue it with ECDSA, or RSA of at least {MinRsaBits} bits";
    }

    /// <param name="host">A name or an address; IPv6 may be in brackets.</param>
    public static string? Name(X509Certificate2 certificate, string host)
    {
        if (certificate.MatchesHostname(host.Trim('[', ']')))
            return null;
        var names = AlternativeNames(certificate).DefaultIfEmpty(certificate.Subject);
        if (AlternativeNames(certificate).Contains(host))
            return $"the certificate has {host} as a DNS name; reissue it with that as an IP address";
        return $"the certificate does not name this node's host {host}, only {string.Join(", ", names)}; "
            + "correct --host (kv.node.host), or reissue the certificate with that name";
    }

    public static IEnumerable<string> AlternativeNames(X509Certificate2 certificate) =>
        certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(all => all.EnumerateDnsNames().Concat(all.EnumerateIPAddresses().Select(one => $"{one}")));

    /// <param name="path">The certificate and its issuers, as far as they were found.</param>
    public static string? Chain(
        X509Certificate2 certificate, X509Certificate2Collection intermediates, X509Certificate2Collection authorities,
        DateTimeOffset now, out IReadOnlyList<X509Certificate2> path)
    {
        using var chain = new X509Chain { ChainPolicy = TrustOnly(authorities) };
        chain.ChainPolicy.ExtraStore.AddRange(intermediates);
        chain.ChainPolicy.VerificationTime = now.UtcDateTime;
        var isTrusted = chain.Build(certificate);
        path = [.. chain.ChainElements.Select(element => element.Certificate)];
        if (isTrusted)
            return null;
        if (IsRekeyed(chain))
        {
            return $"the trusted CA '{path[^1].Issuer}' has another key than the one that signed the "
                + "certificate, as after a renewal with a new key; put both its certificates into "
                + $"{SecureFolder.Authorities} or ca.crt";
        }

        var reasons = StatusOf(chain);
        if (chain.ChainStatus.All(one => one.Status == X509ChainStatusFlags.HasNotSupportedCriticalExtension))
            return "the certificate or an issuer has an unknown critical extension; reissue it without that";
        return path.Select(link => Validity(link, now)).FirstOrDefault(fault => fault is not null)
            ?? $"the certificate, issued by '{certificate.Issuer}', does not chain to a trusted CA ({reasons}); "
            + $"append its intermediates to it, and put their self-signed root into {SecureFolder.Authorities}";
    }

    /// <summary>The chain has failed because its root has the name of a trusted one, but another key.</summary>
    public static bool IsRekeyed(X509Chain chain)
    {
        // Key identifiers keep the trusted root out of the chain. Without them, its key fails the signature.
        const X509ChainStatusFlags Signs = X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot
            | X509ChainStatusFlags.NotSignatureValid;
        return chain.ChainElements.Any(link => link.ChainElementStatus.Any(one => (one.Status & Signs) != 0)
            && chain.ChainPolicy.CustomTrustStore.Any(
                root => IsSelfIssued(root) && root.Subject == link.Certificate.Issuer));
    }

    public static bool IsSelfIssued(X509Certificate2 certificate) => certificate.Subject == certificate.Issuer;

    public static string StatusOf(X509Chain chain) =>
        string.Join(", ", chain.ChainStatus.Select(status => status.StatusInformation.Trim()));

    /// <summary>Of an issuer that was renewed with the same key, keeps the valid version that lasts longest.</summary>
    public static X509Certificate2Collection Newest(X509Certificate2Collection issuers, DateTimeOffset now) =>
    [
        .. issuers.GroupBy(issuer => (issuer.Subject, issuer.GetPublicKeyString(), SignerOf(issuer)))
            .Select(versions => versions.MaxBy(issuer => (Validity(issuer, now) is null, issuer.NotAfter))!),
    ];

    /// <summary>A policy that ignores the machine's CAs, and never uses the network.</summary>
    public static X509ChainPolicy TrustOnly(X509Certificate2Collection authorities)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.AddRange(authorities);
        return policy;
    }

    public static string TextOf(DateTime time) => time.ToUniversalTime().ToString("u", CultureInfo.InvariantCulture);

    private static (string Name, string KeyId) SignerOf(X509Certificate2 certificate)
    {
        var signer = certificate.Extensions.OfType<X509AuthorityKeyIdentifierExtension>().FirstOrDefault();
        return (certificate.Issuer, signer?.KeyIdentifier is { } id ? Convert.ToHexString(id.Span) : "");
    }
}
