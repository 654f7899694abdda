using System.Security.Cryptography.X509Certificates;

namespace KvTesting.Platform;

public static class TlsKey
{
    /// <summary>TLS on Windows cannot use a key that exists only in memory. A PKCS#12 import stores it.</summary>
    public static X509Certificate2 ForTls(this X509Certificate2 certificate) => OperatingSystem.IsWindows()
        ? X509CertificateLoader.LoadPkcs12(
            certificate.Export(X509ContentType.Pkcs12), password: null, X509KeyStorageFlags.Exportable)
        : certificate;
}
