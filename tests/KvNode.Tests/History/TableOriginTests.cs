using KvNode.History;
using KvNode.Storage;
using KvTesting.Platform;

namespace KvNode.Tests.History;

public sealed class TableOriginTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-origin-").FullName;

    public void Dispose() => TestFiles.DeleteFolder(_folder);

    [Fact]
    public void A_folder_goes_with_its_database_only()
    {
        TableOrigin.CheckPostgres(_folder, new MemoryTable { Id = "one" });
        TableOrigin.CheckPostgres(_folder, new MemoryTable { Id = "one" });

        var failure = Assert.Throws<EntryTableException>(
            () => TableOrigin.CheckPostgres(_folder, new MemoryTable { Id = "two" }));
        Assert.Contains("belongs to table one of memory", failure.Message);
    }

    [Fact]
    public void An_origin_file_that_a_crash_left_empty_is_ignored()
    {
        File.WriteAllText(Path.Combine(_folder, "postgres"), "");

        TableOrigin.CheckFiles(_folder);
        TableOrigin.CheckPostgres(_folder, new MemoryTable { Id = "one" });

        Assert.Throws<EntryTableException>(() => TableOrigin.CheckPostgres(_folder, new MemoryTable { Id = "two" }));
    }

    [Fact]
    public void Files_do_not_take_the_place_of_a_database_unnoticed()
    {
        TableOrigin.CheckFiles(_folder);
        TableOrigin.CheckPostgres(_folder, new MemoryTable());

        var failure = Assert.Throws<EntryTableException>(() => TableOrigin.CheckFiles(_folder));
        Assert.Contains("set kv.storage.provider = postgres", failure.Message);
    }

    [Fact]
    public void A_database_does_not_take_the_place_of_files_unnoticed()
    {
        File.WriteAllText(Path.Combine(_folder, "journal.db"), "");

        var failure = Assert.Throws<EntryTableException>(
            () => TableOrigin.CheckPostgres(_folder, new MemoryTable()));
        Assert.Contains("set kv.storage.provider = sqlite", failure.Message);
    }
}
