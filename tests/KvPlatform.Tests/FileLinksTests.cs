namespace KvPlatform.Tests;

public sealed class FileLinksTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-links-").FullName;

    private string Original => Path.Combine(_folder, "file");

    private string Link => Path.Combine(_folder, "link");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_held_file_can_be_read_after_its_deletion()
    {
        File.WriteAllText(Original, "kept");
        using var links = new FileLinks();

        Assert.True(links.TryHold(Original, Link));
        File.Delete(Original);

        Assert.Equal("kept", File.ReadAllText(Link));
    }

    [Fact]
    public void A_hard_link_is_made_or_declined_unless_the_file_is_gone()
    {
        File.WriteAllText(Original, "kept");

        Assert.False(FileLinks.TryHardLink(Original, Path.Combine(_folder, "missing", "link")));
        Assert.True(FileLinks.TryHardLink(Original, Link));
        File.Delete(Original);

        Assert.Equal("kept", File.ReadAllText(Link));
        Assert.Throws<FileNotFoundException>(() => FileLinks.TryHardLink(Original, Link + "2"));
    }

    [Fact]
    public void A_file_that_is_gone_cannot_be_held()
    {
        using var links = new FileLinks();

        Assert.Throws<FileNotFoundException>(() => links.TryHold(Original, Link));
    }
}
