using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;

namespace KvPlatform;

/// <summary>
/// File rights on Windows. A private list inherits nothing, and admits the user, the system and the administrators.
/// OpenSSH accepts the same three for a private key: like root, the other two could take any file anyway.
/// </summary>
[SupportedOSPlatform("windows")]
internal static class AccessList
{
    private const AccessControlSections Rules = AccessControlSections.Access;

    private static readonly SecurityIdentifier User = CurrentUser();

    private static readonly SecurityIdentifier[] Trusted =
    [
        User,
        new SecurityIdentifier(WellKnownSidType.LocalSystemSid, null),
        new SecurityIdentifier(WellKnownSidType.BuiltinAdministratorsSid, null),
    ];

    public static void CreatePrivateFolder(string path) => new DirectoryInfo(path).Create(ForFolder());

    /// <summary>Creates an empty file. The stream that .NET returns for it would not know its name.</summary>
    public static void CreatePrivateFile(string path) => new FileInfo(path)
        .Create(FileMode.CreateNew, FileSystemRights.Write, FileShare.None, bufferSize: 1, FileOptions.None, ForFile())
        .Dispose();

    /// <summary>
    /// A folder passes its list on to the files in it. That is what protects them: Windows lets anyone through a closed
    /// folder who knows a name inside.
    /// </summary>
    /// <returns>Whether the path is now private. A file system without lists may accept one and forget it.</returns>
    public static bool Restrict(string path)
    {
        if (Directory.Exists(path))
        {
            var folder = new DirectoryInfo(path);
            folder.SetAccessControl(ForFolder());
            return IsPrivate(folder.GetAccessControl(Rules));
        }

        var file = new FileInfo(path);
        file.SetAccessControl(ForFile());
        return IsPrivate(file.GetAccessControl(Rules));
    }

    /// <param name="staysWritable">Whether to admit this user in addition.</param>
    /// <exception cref="IOException">The list cannot be read or set.</exception>
    public static void Copy(string from, string to, bool staysWritable)
    {
        try
        {
            var rules = RulesOf(new FileInfo(from));
            var target = new FileInfo(to);
            // As on a file system without lists.
            if (rules == RulesOf(target))
                return;
            var list = new FileSecurity();
            list.SetSecurityDescriptorSddlForm(rules, Rules);
            if (staysWritable)
                list.AddAccessRule(new FileSystemAccessRule(User, FileSystemRights.Modify, AccessControlType.Allow));
            target.SetAccessControl(list);
        }
        catch (NotSupportedException)
        {
            // The file system has no lists, so there is none to keep.
        }
        catch (InvalidOperationException e)
        {
            throw new IOException($"cannot keep the access rights of {from}: {e.Message}", e);
        }
    }

    private static string RulesOf(FileInfo file) => file.GetAccessControl(Rules).GetSecurityDescriptorSddlForm(Rules);

    private static bool IsPrivate(FileSystemSecurity list) => list
        .GetAccessRules(includeExplicit: true, includeInherited: true, typeof(SecurityIdentifier))
        .Cast<FileSystemAccessRule>()
        .Where(rule => rule.AccessControlType == AccessControlType.Allow)
        .All(rule => Trusted.Contains((SecurityIdentifier)rule.IdentityReference));

    private static FileSecurity ForFile() => Private(new FileSecurity(), InheritanceFlags.None);

    private static DirectorySecurity ForFolder() =>
        Private(new DirectorySecurity(), InheritanceFlags.ContainerInherit | InheritanceFlags.ObjectInherit);

    private static T Private<T>(T list, InheritanceFlags heirs)
        where T : FileSystemSecurity
    {
        list.SetAccessRuleProtection(isProtected: true, preserveInheritance: false);
        foreach (var account in Trusted)
        {
            list.AddAccessRule(new FileSystemAccessRule(
                account, FileSystemRights.FullControl, heirs, PropagationFlags.None, AccessControlType.Allow));
        }

        return list;
    }

    private static SecurityIdentifier CurrentUser()
    {
        using var identity = WindowsIdentity.GetCurrent();
        return identity.User!;
    }
}
