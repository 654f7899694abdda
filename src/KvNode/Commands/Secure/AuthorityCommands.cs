using System.Security.Cryptography.X509Certificates;
using KvNode.Access;
using KvPlatform;

namespace KvNode.Commands.Secure;

/// <summary><c>secure ca</c>: the first and the last step of replacing the CA.</summary>
internal sealed class AuthorityCommands(AuthorityFolder folder, DateTimeOffset now, TextWriter notes)
{
    /// <summary>Needs no signing key, so it also replaces a CA whose key is lost.</summary>
    public async Task RotateAsync()
    {
        folder.Require(folder.Authorities);
        if (AuthorityFolder.IsHostFolder(folder.Root))
            throw new SettingsException($"{folder.Root} is a node's folder, and must not get a CA's key");
        using var change = await FolderChange.BeginAsync(folder.Root);
        if (File.Exists(folder.OldSigningKey))
        {
            throw new SettingsException(
                "a rotation is under way; finish it with 'secure host --all' and 'secure ca retire'");
        }

        var next = CertificateAuthority.Create(now);
        var trusted = AuthorityFolder.ReadCertificates(folder.Authorities).ExportCertificatePems();
        Trust(change, $"{next.Pem.Certificate}{trusted}\n");
        if (File.Exists(folder.SigningKey))
            change.Write(folder.OldSigningKey, File.ReadAllText(folder.SigningKey));
        change.Write(folder.SigningKey, next.Pem.Key);
        change.Commit();
        notes.WriteLine($"Added a new CA to {folder.Authorities}. "
            + "Copy that file to every node and client, then run 'secure host --all'.");
    }

    public async Task RetireAsync()
    {
        folder.Require(folder.Authorities, folder.SigningKey);
        using var change = await FolderChange.BeginAsync(folder.Root);
        var current = folder.ReadAuthority().Pem.Certificate;
        using var authority = X509Certificate2.CreateFromPem(current);
        foreach (var file in folder.HostFolders().Select(path => Path.Combine(path, SecureFolder.Certificate)))
        {
            if (AuthorityFolder.ReadCertificates(file)[0].Issuer != authority.Subject)
                throw new SettingsException($"{file} still needs an old CA; run 'secure host --all' first");
        }

        Trust(change, current);
        change.Commit();
        BusyFiles.Delete(folder.OldSigningKey);
        notes.WriteLine($"{folder.Authorities} now holds only the newest CA. "
            + "Once all nodes have their new certificates, copy it to every node and client.");
    }

    private void Trust(FolderChange change, string authorities)
    {
        foreach (var path in folder.HostFolders().Append(folder.Root))
            change.Write(Path.Combine(path, SecureFolder.Authorities), authorities, isPublic: true);
    }
}
