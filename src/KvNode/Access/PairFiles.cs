using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace KvNode.Access;

/// <summary>One reading of a certificate's file and of its key's.</summary>
internal sealed record PairFiles(SecureFile Certificate, SecureFile PrivateKey)
{
    /// <param name="use">Gets the first certificate with its key, and the others of the file.</param>
    /// <exception cref="SettingsException">A file is unusable, which may show only in the use.</exception>
    public T Open<T>(Func<X509Certificate2, X509Certificate2Collection, T> use)
    {
        var all = Pem.CertificatesIn(Certificate);
        try
        {
            Certificate.Require(CertificateChecks.Algorithm(all[0]));
            return use(Pem.WithKey(Certificate, PrivateKey), [.. all.Skip(1)]);
        }
        catch (Exception e) when (e is CryptographicException or NotSupportedException)
        {
            throw Certificate.Fault($"the certificate cannot be used ({e.Message}); reissue it");
        }
    }
}
