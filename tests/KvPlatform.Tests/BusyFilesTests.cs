namespace KvPlatform.Tests;

public sealed class BusyFilesTests : IDisposable
{
    private const int SharingViolation = unchecked((int)0x80070020);
    private const int DiskFull = unchecked((int)0x80070070);

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-busy-").FullName;
    private readonly List<TimeSpan> _pauses = [];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void On_Windows_a_refusal_is_retried_until_the_file_is_free()
    {
        var result = BusyFiles.RetryOnWindows(
            () => _pauses.Count < 3 ? throw new UnauthorizedAccessException() : "done", _pauses.Add);

        Assert.Equal(("done", 3), (result, _pauses.Count));
    }

    [Theory]
    [InlineData(SharingViolation, 2047)]
    [InlineData(DiskFull, 0)]
    public void On_Windows_only_a_refusal_is_waited_for_and_not_for_long(int code, int milliseconds)
    {
        var failure = new IOException("failed", code);

        var thrown = Assert.Throws<IOException>(() => BusyFiles.RetryOnWindows<int>(() => throw failure, _pauses.Add));

        Assert.Same(failure, thrown);
        Assert.Equal(milliseconds, (int)_pauses.Sum(pause => pause.TotalMilliseconds));
    }

    [Fact]
    public void A_reader_hinders_neither_the_writer_of_a_file_nor_its_deletion()
    {
        var path = Path.Combine(_folder, "file");
        using var writer = new FileStream(
            path, FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        using var reader = BusyFiles.OpenRead(path);

        writer.WriteByte(7);
        BusyFiles.Delete(path);

        Assert.Equal(7, reader.ReadByte());
    }

    [Fact]
    public void A_locked_file_replaces_another()
    {
        var path = Path.Combine(_folder, "file");
        File.WriteAllText(path, "old");

        using (var locked = new FileStream(path + ".new", FileMode.CreateNew, FileAccess.Write, FileShare.None))
        {
            locked.Write("new"u8);
            BusyFiles.Move(locked, path);
        }

        Assert.Equal("new", BusyFiles.ReadText(path));
    }
}
