using KvNode.Files;

namespace KvNode.Tests.Files;

public sealed class DiskSyncTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-sync-").FullName;

    private string File => Path.Combine(_folder, "file");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void What_a_crash_has_left_beside_a_file_is_not_in_the_next_one()
    {
        DiskSync.Replace(File, "first"u8);
        System.IO.File.WriteAllText(File + ".new", "longer than the next one, and cut o");

        Assert.Equal("first", System.IO.File.ReadAllText(File));
        DiskSync.Replace(File, "second"u8);

        Assert.Equal("second", System.IO.File.ReadAllText(File));
        Assert.Equal([File], Directory.GetFileSystemEntries(_folder));
    }

    [Fact]
    public void A_file_whose_next_content_cannot_be_written_stays_as_it_was()
    {
        DiskSync.Replace(File, "first"u8);
        Directory.CreateDirectory(File + ".new");

        Assert.Throws<UnauthorizedAccessException>(() => DiskSync.Replace(File, "second"u8));

        Assert.Equal("first", System.IO.File.ReadAllText(File));
    }
}
