namespace KvPlatform.Tests;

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

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(5, 5, 0)] // EIO
    [InlineData(28, 28, 0)] // ENOSPC
    [InlineData(45, 0, 1)] // ENOTSUP
    [InlineData(25, 0, 1)] // ENOTTY
    public void On_macOS_fsync_stands_in_only_where_a_full_sync_is_unknown(int ofFullSync, int error, int fsyncs)
    {
        var calls = 0;

        Assert.Equal(error, DiskSync.SyncOnMacOS(() => ofFullSync, () => calls++));

        Assert.Equal(fsyncs, calls);
    }

    [Fact]
    public void A_folder_is_created_with_its_parents_and_kept_if_it_exists()
    {
        var folder = Path.Combine(_folder, "a", "b") + Path.DirectorySeparatorChar;
        DiskSync.CreateFolder(folder);
        DiskSync.Replace(folder + "file", "kept"u8);

        DiskSync.CreateFolder(folder);

        Assert.Equal("kept", System.IO.File.ReadAllText(folder + "file"));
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
