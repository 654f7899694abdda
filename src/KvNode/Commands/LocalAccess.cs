using KvNode.Access;
using KvNode.Commands.Secure;

namespace KvNode.Commands;

/// <summary>The certificate and API keys that the nodes of a local cluster share.</summary>
/// <param name="NodeFolder">Their <c>--secure</c>.</param>
/// <param name="KeysFolder">The <c>--dir</c> of <c>secure key</c>.</param>
/// <param name="AdminKey">Known only at the first start.</param>
internal sealed record LocalAccess(string NodeFolder, string KeysFolder, string? AdminKey = null)
{
    private static readonly TimeSpan RenewBefore = TimeSpan.FromDays(30);

    public string Authorities =>
        new SecureFolder(NodeFolder, AccessSettings.Default).ReadCertificates().Authorities.Path;

    /// <summary>Makes the folder, or reuses it and issues a certificate if the host needs one.</summary>
    public static async Task<LocalAccess> PrepareAsync(string root, string host, DateTimeOffset now)
    {
        var folder = new AuthorityFolder(root);
        var commands = new HostCommands(folder, now, TextWriter.Null);
        var own = folder.FolderOf(HostName.Parse(host));
        if (!folder.OwnFiles.Any(File.Exists))
            return new(own, root, await commands.InitAsync([host]));

        var certificate = Path.Combine(own, SecureFolder.Certificate);
        if (!File.Exists(certificate) || AuthorityFolder.ReadCertificates(certificate)[0].NotAfter < now + RenewBefore)
            await commands.IssueAsync([host]);
        return new(own, root);
    }
}
