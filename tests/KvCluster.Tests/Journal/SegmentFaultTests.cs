using KvCluster.Tests.Crash;
using KvCluster.Tests.Faults;
using static KvTesting.Processes.Journals;

namespace KvCluster.Tests.Journal;

/// <summary>Faults of the files that only a journal of segments has.</summary>
[Needs(Need.Time)]
public sealed class SegmentFaultTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private string Data => Path.Combine(_folder.Path, "data");

    private string IndexDraft => $"{SegmentIndex(Data)}.new";

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_damaged_event_fails_the_start_and_a_change_of_journal_until_the_file_is_put_back()
    {
        NodeErrors.Expect(7);
        using var lone = new LoneNode(Data);
        await lone.Start(Segments);
        await lone.Write(count: 10);
        await lone.Node.Kill();
        var extent = StoredExtent.AllOf(Data)[^1];
        var whole = await File.ReadAllBytesAsync(extent.File);
        var damaged = whole.ToArray();
        damaged[whole.AsSpan().IndexOf("value 5"u8)] ^= 1;
        await File.WriteAllBytesAsync(extent.File, damaged);

        await AssertRefused(lone, $"{extent.File} is damaged");

        await File.WriteAllBytesAsync(extent.File, whole);
        await lone.Start(Segments);
        await lone.AssertHoldsAll();
    }

    [Theory]
    [InlineData("segments/index", "lost")]
    [InlineData("segments/000001.seg", "000001.seg is missing")]
    [InlineData("segments", "lost")]
    public async Task A_file_that_vanishes_ends_the_node_which_starts_only_once_it_is_back(string name, string reason)
    {
        NodeErrors.Expect(5, 7, 2804);
        using var lone = new LoneNode(Data);
        await lone.Start(Segments);
        await lone.Write(count: 10);
        var (path, aside) = (Path.Combine(Data, name), Path.Combine(_folder.Path, "aside"));

        Directory.Move(path, aside);

        await lone.Node.Process.WaitForExit(Eventually.Patience);
        Assert.Equal(1, lone.Node.Process.ExitCode);
        lone.AssertSaid("is gone");
        await AssertRefused(lone, reason);
        // A start makes an empty folder.
        if (Directory.Exists(path))
            Directory.Delete(path);
        Directory.Move(aside, path);
        await lone.Start(Segments);
        await lone.AssertHoldsAll();
    }

    [Fact]
    public async Task An_older_copy_of_the_segments_fails_the_start_and_a_change_of_journal()
    {
        NodeErrors.Expect(5, 7);
        using var lone = new LoneNode(Data);
        await lone.Start(Segments);
        await lone.Write(count: 10);
        await lone.Node.Stop();
        var older = Directory.GetFiles(Path.Combine(Data, "segments")).ToDictionary(file => file, File.ReadAllBytes);
        await lone.Start(Segments);
        await lone.Write();
        await lone.Node.Stop();

        foreach (var (file, bytes) in older)
            await File.WriteAllBytesAsync(file, bytes);

        await AssertRefused(lone, "older copy");
    }

    [Theory, Needs(Need.Tracing)]
    [InlineData("fsync")]
    [InlineData("async")]
    public Task An_index_that_cannot_be_synced_loses_nothing(string durability) => StrikeUnderLoad(
        durability, node => SyncFault.Begin(node.Process.Id, IndexDraft, count: 10_000),
        said: "cannot sync");

    [Theory, Needs(Need.Tracing)]
    [InlineData("fsync")]
    [InlineData("async")]
    public Task A_lack_of_descriptors_for_the_segments_is_no_failed_sync_and_loses_nothing(string durability) =>
        StrikeUnderLoad(
            durability,
            node => SyncFault.OfDescriptors(node.Process.Id, [.. CommitFiles(Segments, Data), IndexDraft]),
            said: "Too many open files");

    private static async Task AssertRefused(LoneNode lone, string reason)
    {
        foreach (var journal in (string[])[Segments, Sqlite])
        {
            Assert.Equal(1, await lone.FailToStart(journal));
            lone.AssertSaid(reason);
            AssertOnly(Segments, lone.Folder);
        }
    }

    /// <summary>The fault lasts until a commit needs a new file, and so fails. The node must outlive it.</summary>
    private async Task StrikeUnderLoad(string durability, Func<Node, Task<SyncFault>> strike, string said)
    {
        NodeErrors.Expect(2302, 2481);
        using var lone = new LoneNode(
            Data, [.. CrashSettings.RestlessStorage, "--set", $"kv.storage.durability={durability}"]);
        await lone.Start(Segments);
        var history = new History();
        await using var load = new LoadDriver([lone.Node.Url], history, quorum: (1, 1));
        await load.WaitForProgress(50, Eventually.Patience);
        using var client = new RawClient(lone.Node.Url);

        using (await strike(lone.Node))
        {
            await Eventually.Holds(
                () => client.Put("large", new string('x', 500_000)), put => !put.IsSuccess, "a write fails",
                Eventually.Patience);
            await Shell.Says(lone.Node.Process, said);
        }

        await load.WaitForProgress(200, Eventually.Patience);
        await lone.Node.Kill();
        await load.Stop();
        await lone.Start(Segments);
        await load.ReadAll();
        Assert.Empty(HistoryChecker.Objections(history.Operations));
    }
}
