namespace KvPlatform.Tests;

[OnlyOn(Systems.Unix)]
public sealed class FileIdentityTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-identity-").FullName;

    public FileIdentityTests() => File.WriteAllText(At("file"), "content");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_file_keeps_its_identity_when_it_is_changed_renamed_or_reached_through_a_link()
    {
        using var open = File.OpenHandle(At("file"), access: FileAccess.Write);
        var before = FileIdentity.Of(At("file"));

        RandomAccess.Write(open, new byte[10_000], 0);
        File.SetLastWriteTimeUtc(open, DateTime.UnixEpoch);
        File.Move(At("file"), At("renamed"));
        File.CreateSymbolicLink(At("link"), At("renamed"));

        Assert.NotNull(before);
        Assert.Equal(before, FileIdentity.Of(At("link")));
    }

    [Fact]
    public void A_copy_is_another_file()
    {
        File.Copy(At("file"), At("copy"));

        Assert.NotEqual(FileIdentity.Of(At("file"))!.Value.Inode, FileIdentity.Of(At("copy"))!.Value.Inode);
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("missing/file")]
    [InlineData("file/below")]
    public void A_path_that_leads_nowhere_has_none(string path) => Assert.Null(FileIdentity.Of(At(path)));

    [Fact]
    public void Any_other_error_is_not_taken_for_a_missing_file()
    {
        File.CreateSymbolicLink(At("loop"), At("loop"));

        Assert.Throws<IOException>(() => FileIdentity.Of(At("loop")));
    }

    private string At(string name) => Path.Combine(_folder, name);
}
