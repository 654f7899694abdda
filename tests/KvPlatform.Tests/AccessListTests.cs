using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;

namespace KvPlatform.Tests;

[OnlyOn(Systems.Windows)]
[SupportedOSPlatform("windows")]
public sealed class AccessListTests : IDisposable
{
    private readonly SecurityIdentifier _everyone = new(WellKnownSidType.WorldSid, null);
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kv-rights-");

    public AccessListTests()
    {
        var list = _folder.GetAccessControl(AccessControlSections.Access);
        list.AddAccessRule(new FileSystemAccessRule(
            _everyone, FileSystemRights.Read, InheritanceFlags.ContainerInherit | InheritanceFlags.ObjectInherit,
            PropagationFlags.None, AccessControlType.Allow));
        _folder.SetAccessControl(list);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_private_file_inherits_nothing_from_an_open_folder()
    {
        OwnerOnly.CreateFile(At("key")).Dispose();

        Assert.False(IsOpen(At("key")));
        Assert.True(IsOpen(Write("other")));
    }

    [Fact]
    public void A_private_folder_closes_the_files_that_are_made_in_it()
    {
        OwnerOnly.CreateFolder(At("backup"));

        Assert.False(IsOpen(Write(@"backup\file")));
    }

    [Fact]
    public void Restricting_a_folder_closes_the_files_that_it_has()
    {
        var file = Write("file");

        Assert.True(OwnerOnly.TryRestrict(_folder.FullName));

        Assert.False(IsOpen(file));
    }

    [Fact]
    public void A_replacement_takes_the_list_of_the_old_file()
    {
        OwnerOnly.CreateFile(At("closed")).Dispose();

        using (var file = OwnerOnly.CreateFile(At("opened")))
            FileRights.Copy(Write("open"), file);
        using (var file = File.Create(At("shut")))
            FileRights.Copy(At("closed"), file);

        Assert.True(IsOpen(At("opened")));
        Assert.False(IsOpen(At("shut")));
    }

    private string At(string name) => Path.Combine(_folder.FullName, name);

    private string Write(string name)
    {
        File.WriteAllText(At(name), "");
        return At(name);
    }

    private bool IsOpen(string file) => new FileInfo(file).GetAccessControl()
        .GetAccessRules(includeExplicit: true, includeInherited: true, typeof(SecurityIdentifier))
        .Cast<FileSystemAccessRule>().Any(rule => rule.IdentityReference.Value == _everyone.Value);
}
