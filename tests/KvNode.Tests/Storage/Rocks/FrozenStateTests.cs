using KvMessages;
using KvNode.Backup;
using KvNode.Files;
using KvNode.Storage;
using KvNode.Storage.Rocks;
using KvTesting.Platform;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>A backup's view of a state with more blob files than it keeps open.</summary>
public sealed class FrozenStateTests : IDisposable
{
    private const int Rows = 700;
    private const int Size = 40_000;

    private readonly RocksFolder _folder = new();

    public FrozenStateTests() => _folder.Fill(Rows, Size);

    private FileInfo[] Files => [.. new DirectoryInfo(_folder.State).GetFiles("*.blob").OrderBy(file => file.Name)];

    public void Dispose() => _folder.Dispose();

    [Fact, OnlyOn(Systems.Linux)]
    public async Task It_reads_on_while_the_node_replaces_every_file()
    {
        using var table = _folder.Open();
        using var links = Links(maxHandles: 100);
        using var backup = Open(links);

        await ReplaceAllFiles(table);

        Assert.Equal(Filled(), RocksFolder.ReadAll(backup).Rows);
        Assert.False(links.WasOvertaken);
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task It_fails_and_knows_why_when_the_node_replaces_a_file_that_it_does_not_hold()
    {
        using var table = _folder.Open();
        using var links = Links(maxHandles: 0);
        using var backup = Open(links);

        await ReplaceAllFiles(table);

        Assert.Throws<TableDamagedException>(() => RocksFolder.ReadAll(backup));
        Assert.True(links.WasOvertaken);
    }

    [Fact, OnlyOn(Systems.Linux)]
    public void It_reads_more_files_than_it_has_descriptors()
    {
        const int Handles = 4;
        const int Allowed = Handles + DescriptorBudget.BackupStateFiles;
        using var links = Links(Handles);
        using var backup = Open(links);

        Assert.Equal(Filled(), RocksFolder.ReadAll(backup).Rows);

        var open = LinuxProcess.Current.OpenFiles;
        Assert.InRange(open.Count(path => Path.GetDirectoryName(path) == _folder.State), Handles, Allowed);
        Assert.True(Files.Length > Allowed);
    }

    [Fact]
    public async Task It_has_every_row_after_a_file_that_is_not_the_oldest_was_dropped()
    {
        using var table = _folder.Open();
        WriteLastRow(table);
        var dropped = Files[^1].FullName;
        await Eventually.Holds(() => WriteLastRow(table) > 0 && !File.Exists(dropped), "the file is dropped");
        var rows = RocksFolder.ReadAll(table).Rows;
        // Compactions could overtake the opening, which a backup then repeats. The manifest keeps the drop.
        table.Dispose();

        using var links = Links(maxHandles: 100);
        using var backup = Open(links);

        Assert.Equal(rows, RocksFolder.ReadAll(backup).Rows);
    }

    [Fact]
    public void It_names_a_file_that_is_missing()
    {
        // The new manifest has no earlier version to fall back on.
        _folder.Open().Dispose();
        var file = Files[3];
        file.Delete();

        using var links = Links(maxHandles: 0);
        using var backup = Open(links);

        Assert.Contains(file.Name, Assert.Throws<TableDamagedException>(() => RocksFolder.ReadAll(backup)).Message);
        Assert.False(links.WasOvertaken);
    }

    private static IEnumerable<Entry> Filled() => Enumerable.Range(0, Rows).Select(row => RocksFolder.Row(row, Size));

    private static long WriteLastRow(RocksTable table)
    {
        table.Apply([RocksFolder.Row(Rows, Size)], table.Mark.SequenceNr + 1);
        return table.Flush();
    }

    private async Task ReplaceAllFiles(RocksTable table)
    {
        var before = Files;
        table.Apply([.. Filled()], table.Mark.SequenceNr + 1);
        table.Reclaim(CancellationToken.None);
        await Eventually.Holds(() => !before.Any(file => File.Exists(file.FullName)), "the old files are deleted");
    }

    private FrozenState Links(int maxHandles) => new(_folder.State, $"{_folder.State}.links", maxHandles);

    private RocksTable Open(FrozenState links) =>
        RocksTable.OpenToRead(StateCopy.SettingsOf(_folder.State, Samples.Settings) with { Frozen = links });
}
