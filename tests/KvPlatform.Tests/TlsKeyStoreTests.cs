using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace KvPlatform.Tests;

public sealed class TlsKeyStoreTests
{
    [Theory]
    [InlineData("CN=own", null, true)]
    [InlineData("CN=own", "01", true)]
    [InlineData("CN=own", "02", false)]
    [InlineData("CN=other", null, false)]
    public void A_root_names_no_other_issuer_or_key_than_its_own(string issuer, string? signer, bool isRoot)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=own", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension("01", critical: false));
        if (signer is not null)
        {
            request.CertificateExtensions.Add(
                X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(Convert.FromHexString(signer)));
        }

        using var certificate = request.Create(
            new X500DistinguishedName(issuer), X509SignatureGenerator.CreateForECDsa(key),
            DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1), [1]);

        Assert.Equal(isRoot, TlsKeyStore.IsRoot(certificate));
    }
}
