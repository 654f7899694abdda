using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvPlatform;

namespace KvNode.Access;

/// <summary>Reads certificates and private keys from PEM files (RFC 7468).</summary>
internal static class Pem
{
    /// <returns>At least one, in the order of the file.</returns>
    /// <exception cref="SettingsException">The file has no certificate, or a damaged one.</exception>
    public static X509Certificate2Collection CertificatesIn(SecureFile file)
    {
        var text = TextOf(file);
        var certificates = new X509Certificate2Collection();
        RequireWhole(file, text);
        try
        {
            certificates.ImportFromPem(text);
        }
        catch (CryptographicException e)
        {
            throw file.Fault($"a certificate is damaged ({e.Message}); copy the file again");
        }

        return certificates.Count > 0
            ? certificates
            : throw file.Fault("no certificate found; expected PEM, beginning with -----BEGIN CERTIFICATE-----");
    }

    /// <summary>The first certificate of a file, with its key: RSA or ECDSA, as PKCS#8, PKCS#1 or SEC1.</summary>
    /// <exception cref="SettingsException">The key is missing, encrypted, or another certificate's.</exception>
    public static X509Certificate2 WithKey(SecureFile certificate, SecureFile key)
    {
        var text = TextOf(key);
        if (Has("BEGIN ENCRYPTED PRIVATE KEY") || Has("Proc-Type: 4,ENCRYPTED"))
            throw key.Fault($"the key is encrypted; decrypt it with: openssl pkey -in {key.Path} -out plain.key");
        RequireWhole(key, text);
        if (!Has("PRIVATE KEY-----"))
            throw key.Fault("no private key found; expected PEM in PKCS#8, PKCS#1 or SEC1");
        X509Certificate2 pair;
        try
        {
            pair = X509Certificate2.CreateFromPem(TextOf(certificate), text);
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            throw key.Fault($"the key does not match the first certificate in {certificate.Path}; "
                + "copy both files of the same pair, with the node's certificate before any intermediates");
        }

        try
        {
            return TlsKeyStore.Admit(pair);
        }
        catch (CryptographicException e)
        {
            throw key.Fault($"the system's key store does not take the key ({e.Message}); "
                + "run the node under an account whose user profile is loaded");
        }

        bool Has(string mark) => text.Contains(mark, StringComparison.Ordinal);
    }

    private static string TextOf(SecureFile file)
    {
        using var reader = new StreamReader(new MemoryStream(file.Content));
        return reader.ReadToEnd();
    }

    /// <summary>.NET skips a broken block, so half a file of CAs would pass for fewer CAs.</summary>
    private static void RequireWhole(SecureFile file, ReadOnlySpan<char> text)
    {
        var blocks = 0;
        var rest = text;
        for (; PemEncoding.TryFind(rest, out var block); blocks++)
            rest = rest[block.Location.End..];
        if (text.Count("-----BEGIN") != blocks || rest.TrimStart().StartsWith('-'))
            throw file.Fault("a PEM block is incomplete or damaged; copy the file again");
    }
}
