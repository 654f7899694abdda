using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvNode.Access;

namespace KvNode.Commands.Secure;

/// <summary>
/// The folder that <c>secure init</c> makes: the CA, the master copy of the API keys, and a
/// <see cref="SecureFolder"/> for each host.
/// </summary>
internal sealed record AuthorityFolder(string Root)
{
    public string Authorities => Path.Combine(Root, SecureFolder.Authorities);

    public string SigningKey => Path.Combine(Root, "ca.key");

    /// <summary>Exists during a rotation.</summary>
    public string OldSigningKey => Path.Combine(Root, "ca-old.key");

    public string Keys => Path.Combine(Root, SecureFolder.Keys);

    public string[] OwnFiles => [Authorities, SigningKey, OldSigningKey, Keys];

    public string[] HostFolders() => [.. Subfolders().Where(IsHostFolder)];

    public static bool IsHostFolder(string path) =>
        File.Exists(Path.Combine(path, SecureFolder.Certificate)) || File.Exists(Path.Combine(path, "tls.crt"));

    /// <summary>The host's existing folder, however its name is spelled, or the path for a new one.</summary>
    public string FolderOf(string host) =>
        Subfolders().FirstOrDefault(path => HostName.Canonical(HostName.OfFolder(path)) == HostName.Canonical(host))
        ?? Path.Combine(Root, HostName.ToFolder(host));

    public void Require(params string[] files)
    {
        // File.Exists would report a folder that this user may not read as empty.
        var present = Directory.Exists(Root) ? Directory.GetFiles(Root) : [];
        if (files.Except(present).FirstOrDefault() is { } missing)
            throw new SettingsException($"{missing} does not exist; --dir must name the folder made by 'secure init'");
    }

    /// <summary>Of the trusted CAs, the one that belongs to the signing key.</summary>
    public CertificateAuthority ReadAuthority()
    {
        var text = File.ReadAllText(SigningKey);
        using var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(text);
        }
        catch (Exception e) when (e is ArgumentException or CryptographicException)
        {
            throw new SettingsException(
                $"{SigningKey} is not an unencrypted ECDSA key in PEM format; 'secure ca rotate' makes a new one");
        }

        var publicKey = key.ExportSubjectPublicKeyInfo();
        var own = ReadCertificates(Authorities)
            .FirstOrDefault(one => one.PublicKey.ExportSubjectPublicKeyInfo().SequenceEqual(publicKey))
            ?? throw new SettingsException($"no certificate in {Authorities} belongs to {SigningKey}");
        return new(new(own.ExportCertificatePem() + "\n", text));
    }

    /// <returns>At least one.</returns>
    public static X509Certificate2Collection ReadCertificates(string path)
    {
        X509Certificate2Collection all = [];
        try
        {
            all.ImportFromPemFile(path);
        }
        catch (CryptographicException e)
        {
            throw new SettingsException($"{path} is damaged: {e.Message}");
        }

        return all.Count > 0 ? all : throw new SettingsException($"{path} holds no certificate in PEM format");
    }

    /// <summary>Throws for one that this user may not read: skipping it would leave a revoked key there.</summary>
    private IEnumerable<string> Subfolders() => (Directory.Exists(Root) ? Directory.GetDirectories(Root) : [])
        .Where(path => Path.GetFileName(path) is not (['.', ..] or "lost+found"))
        .Where(path => Directory.EnumerateFiles(path).Any())
        .Order(StringComparer.Ordinal);
}
