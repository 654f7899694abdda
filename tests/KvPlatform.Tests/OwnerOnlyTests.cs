using System.Runtime.Versioning;

namespace KvPlatform.Tests;

[OnlyOn(Systems.Unix)]
[UnsupportedOSPlatform("windows")]
public sealed class OwnerOnlyTests : IDisposable
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-rights-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_private_file_and_each_new_folder_above_it_are_closed_from_the_start()
    {
        DiskSync.CreateFolder(Path.Combine(_folder, "a", "b"), isPrivate: true);
        using var file = OwnerOnly.CreateFile(Path.Combine(_folder, "a", "b", "key"));

        Assert.Equal(ReadWrite, File.GetUnixFileMode(file.Name));
        Assert.Equal(ReadWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(Path.Combine(_folder, "a", "b")));
        Assert.Equal(ReadWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(Path.Combine(_folder, "a")));
    }

    [Theory]
    [InlineData(false, UnixFileMode.None)]
    [InlineData(true, UnixFileMode.UserWrite)]
    public void A_replacement_takes_the_mode_of_the_old_file(bool staysWritable, UnixFileMode added)
    {
        const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.GroupRead;
        var old = Path.Combine(_folder, "old");
        File.WriteAllText(old, "");
        File.SetUnixFileMode(old, Mode);
        using var file = OwnerOnly.CreateFile(Path.Combine(_folder, "new"));

        FileRights.Copy(old, file, staysWritable);

        Assert.Equal(Mode | added, File.GetUnixFileMode(file.Name));
    }
}
