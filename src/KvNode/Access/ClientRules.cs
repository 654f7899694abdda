using System.Formats.Asn1;
using System.Security.Cryptography.X509Certificates;

namespace KvNode.Access;

/// <summary>What OpenSSL, Go or browsers demand of a chain, beyond what <see cref="X509Chain"/> checks.</summary>
internal static class ClientRules
{
    private const string P256 = "1.2.840.10045.3.1.7";
    private const string P384 = "1.3.132.0.34";
    private const string P521 = "1.3.132.0.35";
    private const string NetscapeType = "2.16.840.1.113730.1.1";
    private const int MaxRsaBits = 8192;

    private static readonly string UsualKeys =
        $"ECDSA on P-256 or P-384, or RSA of {CertificateChecks.MinRsaBits} to {MaxRsaBits} bits";

    /// <summary>RSASSA-PSS; then RSA (RFC 4055) and ECDSA (RFC 5758), each with SHA-256, -384 and -512.</summary>
    private static readonly string?[] UsualSignatures =
    [
        "1.2.840.113549.1.1.10",
        "1.2.840.113549.1.1.11", "1.2.840.113549.1.1.12", "1.2.840.113549.1.1.13",
        "1.2.840.10045.4.3.2", "1.2.840.10045.4.3.3", "1.2.840.10045.4.3.4",
    ];

    /// <param name="path">A certificate, then its issuers.</param>
    public static IEnumerable<Flaw> FlawsOf(IReadOnlyList<X509Certificate2> path)
    {
        var leaf = path[0];
        if (!CertificateChecks.AlternativeNames(leaf).Any())
            yield return new("it has no subject alternative name; reissue it with the names that clients use");
        if (leaf.Extensions.OfType<X509KeyUsageExtension>()
            .Any(usage => !usage.KeyUsages.HasFlag(X509KeyUsageFlags.DigitalSignature)))
            yield return new("its key usage lacks digitalSignature; reissue it with that usage");
        if (leaf.Extensions[NetscapeType] is { } type && !AllowsServer(type))
            yield return new("its Netscape certificate type (nsCertType) excludes servers; reissue it without that");
        if (!HasUsualKey(leaf, P256, P384))
            yield return new($"its key is unusual; reissue it with {UsualKeys}");
        if (!path.Skip(1).All(issuer => HasUsualKey(issuer, P256, P384, P521)))
            yield return new($"an issuer's key is weak or unusual; use a CA with {UsualKeys}");
        // Nobody checks a root's own signature.
        var issued = path.Where(link => !CertificateChecks.IsSelfIssued(link)).ToList();
        if (issued.Exists(link => !UsualSignatures.Contains(link.SignatureAlgorithm.Value)))
            yield return new("its chain has a weak or unusual signature; sign with RSA or ECDSA, and SHA-256");
        if (issued.Exists(link => link.SerialNumberBytes.Span is [>= 0x80, ..]))
            yield return new("its chain has a negative serial number; reissue that certificate");
    }

    /// <summary>A BIT STRING: tag, length, unused bits, then the flags. The second is for servers.</summary>
    private static bool AllowsServer(X509Extension type) =>
        type.RawData is [_, _, _, var flags, ..] && (flags & 0x40) != 0;

    private static bool HasUsualKey(X509Certificate2 certificate, params string[] curves)
    {
        using var rsa = certificate.GetRSAPublicKey();
        if (rsa is not null)
            return rsa.KeySize is >= CertificateChecks.MinRsaBits and <= MaxRsaBits;
        // A curve must be given by its name, not by its parameters (RFC 5480, 2.1.1).
        return certificate.GetKeyAlgorithmParameters() is [(byte)UniversalTagNumber.ObjectIdentifier, ..] curve
            && curves.Contains(AsnDecoder.ReadObjectIdentifier(curve, AsnEncodingRules.BER, out _));
    }
}
