namespace KvCluster.Tests;

public sealed class BackupTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>Flushes and trims all the time.</summary>
    private static readonly string[] Restless =
        ["--set", "kv.storage.flush-after-events=100", "--set", "kv.storage.flush-interval=200ms"];

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory, EachJournal]
    public async Task A_backup_under_load_restores_all_that_was_acknowledged_before_it(string journal)
    {
        using var cluster = await Cluster.Start(1, [.. Restless, "--journal", journal]);
        var history = new History();
        await using var load = new LoadDriver([cluster[0].Url], history, quorum: (1, 1));
        await load.WaitForProgress(600, Limit);

        var began = Clock.Now;
        var running = Run("backup", "--data", cluster[0].DataFolder, "--to", At("backup"));
        await load.HurryDuring(running);
        using var backup = await running;
        Assert.True(backup.ExitCode == 0, backup.Output);
        Assert.Contains(At("backup"), backup.StandardOutput, StringComparison.Ordinal);
        await load.WaitForProgress(100, Limit);
        await cluster[0].Kill();
        await load.Stop();

        using var restored = new Node("restored", At("data")) { Journal = journal };
        restored.Launch(restored.Address, "--restore", At("backup"));
        await restored.WaitUntilReady();
        Assert.Empty(await RestoredHistory.Objections(history, began, restored));
        Journals.AssertOnly(journal, restored.DataFolder);
        using var client = new RawClient(restored.Url);
        Assert.Equal(201, (int?)(await client.Put("after", "the restore")).Status);
        Assert.Equal("the restore", (await client.Get("after")).Body);
    }

    [Fact]
    public async Task A_restore_or_backup_that_is_refused_ends_with_1()
    {
        NodeErrors.Expect(7, 22);
        var empty = Directory.CreateDirectory(At("empty")).FullName;

        await Refused("is not a complete backup", "run", "--data", At("data"), "--restore", empty);
        await Refused("is not a complete data folder", "backup", "--data", empty, "--to", At("other"));
    }

    [Theory, EachJournal, Needs(Need.ShellTools, Need.Bubblewrap)]
    public async Task A_backup_of_a_running_or_killed_node_writes_only_its_target_which_only_its_owner_can_read(
        string journal)
    {
        using var cluster = await Cluster.Start(1, "--journal", journal);
        using var shell = new Shell(cluster[0].Url);
        await shell.Run("akka-kv put k v && mkdir backups");
        var backup = "bwrap --ro-bind / / --dev /dev --bind backups \"$PWD/backups\" "
            + $"akka-kv backup --data '{cluster[0].DataFolder}'";

        Assert.Contains(" 1 entry,", await shell.Run($"{backup} --to backups/running >&2"));
        await cluster[0].Kill();
        Assert.Contains(" 1 entry,", await shell.Run($"{backup} --to backups/killed >&2"));

        Assert.Empty(await shell.Run("find backups/running backups/killed -perm /077 >&2"));
    }

    [Fact]
    public async Task A_backup_without_a_target_ends_with_2()
    {
        using var backup = await Run("backup", "--data", At("data"));

        Assert.Equal(2, backup.ExitCode);
        Assert.Contains("--to", backup.Output, StringComparison.Ordinal);
    }

    private static async Task Refused(string message, params string[] arguments)
    {
        using var process = await Run(arguments);
        Assert.Equal(1, process.ExitCode);
        Assert.Contains(message, process.Output, StringComparison.Ordinal);
    }

    private static async Task<ChildProcess> Run(params string[] arguments)
    {
        var process = new ChildProcess([KvNodeBinary.Path, .. arguments]);
        await process.WaitForExit(Limit);
        return process;
    }

    private string At(string name) => Path.Combine(_folder.Path, name);
}
