namespace KvPlatform.Tests;

public sealed class DiskSpaceTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-space-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("")]
    [InlineData("file")]
    public void A_folder_or_a_file_tells_the_space_of_its_disk(string name)
    {
        File.WriteAllText(Path.Combine(_folder, "file"), "");

        var space = DiskSpace.Of(Path.Combine(_folder, name));

        Assert.InRange(space.Free, 1, space.Size);
    }

    [Fact]
    [OnlyOn(Systems.Windows)]
    public void A_path_that_begins_with_no_drive_letter_is_measured_too() =>
        Assert.Equal(DiskSpace.Of(_folder).Size, DiskSpace.Of(@"\\?\" + _folder).Size);

    [Fact]
    public void A_missing_folder_has_no_disk() =>
        Assert.ThrowsAny<IOException>(() => _ = DiskSpace.Of(Path.Combine(_folder, "missing")).Free);
}
