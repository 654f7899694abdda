using System.Net.Security;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace KvPlatform;

/// <summary>
/// Windows does TLS in another process, which cannot use a key that exists only in this one's memory. A key that is
/// loaded from PKCS#12 goes to a file in the user's key store instead, until its certificate is disposed or collected.
/// </summary>
internal static class TlsKeyStore
{
    private static readonly ConditionalWeakTable<X509Certificate2, object?> Stored = NewTable();

    /// <summary>The certificate in a form that TLS can use. Use only the result from then on.</summary>
    /// <exception cref="CryptographicException">The key store cannot be written.</exception>
    public static X509Certificate2 Admit(X509Certificate2 pair)
    {
        if (!OperatingSystem.IsWindows())
            return pair;
        using (pair)
        {
            var stored = X509CertificateLoader.LoadPkcs12(pair.Export(X509ContentType.Pkcs12), password: null);
            RemoveAtExit(stored);
            return stored;
        }
    }

    /// <summary>No finalizer runs at the end of a process, so each start would leave a private key behind.</summary>
    public static void RemoveAtExit(X509Certificate2 stored)
    {
        if (OperatingSystem.IsWindows())
            Stored.AddOrUpdate(stored, null);
    }

    /// <summary>
    /// On Windows, .NET copies the issuers to the store of intermediate certificates, and never removes them. A root is
    /// not sent to the other side, so it need not get there.
    /// </summary>
    public static SslStreamCertificateContext ContextOf(X509Certificate2 own, X509Certificate2Collection issuers) =>
        SslStreamCertificateContext.Create(
            own, OperatingSystem.IsWindows() ? [.. issuers.Where(issuer => !IsRoot(issuer))] : issuers, offline: true);

    /// <summary>A CA's new key, signed with its old one, has the same name as its issuer too.</summary>
    public static bool IsRoot(X509Certificate2 issuer)
    {
        var signer = issuer.Extensions.OfType<X509AuthorityKeyIdentifierExtension>().FirstOrDefault()?.KeyIdentifier;
        var own = issuer.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault();
        return issuer.Subject == issuer.Issuer
            && (signer is not { } key || own is null || key.Span.SequenceEqual(own.SubjectKeyIdentifierBytes.Span));
    }

    private static ConditionalWeakTable<X509Certificate2, object?> NewTable()
    {
        var table = new ConditionalWeakTable<X509Certificate2, object?>();
        if (OperatingSystem.IsWindows())
            AppDomain.CurrentDomain.ProcessExit += (_, _) => table.ToList().ForEach(entry => entry.Key.Dispose());
        return table;
    }
}
