using KvCluster.Tests.Crash;
using KvCluster.Tests.Faults;

namespace KvCluster.Tests.Journal;

/// <summary>Backups by another process. On a small disk, a segment file holds only 64 commits.</summary>
[Needs(Need.Mounts)]
public sealed class SegmentBackupTests : IDisposable
{
    private readonly SmallDisk _disk = new(64);
    private readonly TestFolder _folder = new();

    private string Data => Path.Combine(_disk.Path, "data");

    private string Backup => Path.Combine(_folder.Path, "backup");

    public void Dispose()
    {
        _disk.Dispose();
        _folder.Dispose();
    }

    /// <param name="delay">Before the backup opens each file that the index has named, in milliseconds.</param>
    [Theory, Needs(Need.Tracing)]
    [InlineData(1)]
    [InlineData(100)]
    [InlineData(1000)]
    public async Task A_backup_holds_every_earlier_write_while_the_node_recycles_its_files(int delay)
    {
        using var node = new Node("node", Data) { Journal = Journals.Segments };
        node.Launch(node.Address, "--set", "kv.storage.flush-after-events=200");
        await node.WaitUntilReady();
        var history = new History();
        await using var load = new LoadDriver([node.Url], history, quorum: (1, 1), keysPerWorker: 256);
        var seen = new HashSet<(string File, ulong Salt)>();
        await load.HurryDuring(Eventually.Holds(HasReusedFile, "a file is used again"));

        var began = Clock.Now;
        await load.HurryDuring(MakeBackup(Strace.DelayingOpens(Journals.CommitFiles(Journals.Segments, Data), delay)));
        await load.Stop();
        await node.Kill();

        using var restored = await Restore();
        Assert.Empty(await RestoredHistory.Objections(history, began, restored));

        bool HasReusedFile()
        {
            seen.UnionWith(StoredExtent.AllOf(Data).Select(extent => (extent.File, extent.Salt)));
            return seen.DistinctBy(use => use.File).Count() < seen.Count;
        }
    }

    [Fact]
    public async Task A_backup_of_a_killed_node_on_a_read_only_disk_is_whole()
    {
        using var lone = new LoneNode(Data);
        await lone.Start(Journals.Segments);
        await lone.Write();
        await lone.Node.Kill();
        _disk.MakeReadOnly();

        await MakeBackup(through: []);

        using var restored = await Restore();
        await lone.AssertHoldsAll(restored);
    }

    private async Task MakeBackup(string[] through)
    {
        string[] command = [.. through, "dotnet", KvNodeBinary.Path, "backup", "--data", Data, "--to", Backup];
        using var backup = new ChildProcess(command[1..], program: command[0]);
        await backup.WaitForExit(Eventually.Patience);
        Assert.True(backup.ExitCode == 0, backup.Output);
    }

    private async Task<Node> Restore()
    {
        var restored = new Node("restored", Path.Combine(_folder.Path, "data"));
        try
        {
            restored.Launch(restored.Address, "--restore", Backup);
            await restored.WaitUntilReady();
            return restored;
        }
        catch
        {
            restored.Dispose();
            throw;
        }
    }
}
