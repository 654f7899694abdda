using KvCluster.Tests.Faults;
using static KvTesting.Processes.Journals;

namespace KvCluster.Tests.Journal;

/// <summary>A start with the other <c>--journal</c> converts the data folder.</summary>
public sealed class JournalChangeTests : IDisposable
{
    private const string Changed = "[2410]";

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public Task A_killed_node_changes_its_journal_in_both_directions() => ChangeAndChangeBack(node => node.Kill());

    [Fact, Needs(Need.Time)]
    public Task A_stopped_node_changes_its_journal_in_both_directions() => ChangeAndChangeBack(node => node.Stop());

    [Fact, Needs(Need.Time)]
    public Task So_does_a_killed_node_with_asynchronous_durability() =>
        ChangeAndChangeBack(node => node.Kill(), "--set", "kv.storage.durability=async");

    [Theory, EachJournal, Needs(Need.Time)]
    public async Task Without_the_setting_a_folder_keeps_its_journal(string journal)
    {
        using var lone = new LoneNode(_folder.Path);
        await lone.Start(journal);
        await lone.Write();
        await lone.Node.Kill();

        await lone.Start(journal: null);

        AssertOnly(journal, lone.Folder);
        Assert.DoesNotContain(Changed, lone.Output);
        await lone.AssertHoldsAll();
    }

    [Fact, Needs(Need.Time)]
    public async Task A_salvage_during_the_change_names_the_keys_that_it_cannot_read()
    {
        NodeErrors.Expect(2406, 2431, 2442, 2443);
        using var lone = new LoneNode(_folder.Path, "--set", "kv.storage.compression=off");
        await lone.Start(Sqlite);
        await lone.Write(count: 50, size: 1000);
        await lone.Node.Stop();
        var table = new DirectoryInfo(Path.Combine(lone.Folder, "state")).GetFiles("*.sst").MaxBy(file => file.Length)!;
        using (var damaged = File.OpenHandle(table.FullName, access: FileAccess.Write))
            RandomAccess.Write(damaged, "damage"u8, table.Length / 2);

        await lone.Start(Segments);

        await Shell.Says(lone.Node.Process, "cannot read the key '1-");
    }

    [Theory, EachJournal, Needs(Need.Mounts)]
    public async Task Without_space_nothing_changes_and_with_space_the_change_succeeds(string journal)
    {
        NodeErrors.Expect(7);
        using var disk = new SmallDisk(512);
        using var lone = new LoneNode(Path.Combine(disk.Path, "data"), "--set", "kv.storage.memtable-size=32MiB");
        await lone.Start(journal);
        // More than the 4 MiB that a node reserves for its next start.
        await lone.Write(count: 30, size: 200_000);
        await lone.Node.Kill();
        disk.Fill();
        // SQLite's log is merged with the help of the ballast, which would then leave room for the change.
        await lone.Start(journal);
        await lone.Node.Kill();
        disk.Fill();

        Assert.Equal(1, await lone.FailToStart(OtherThan(journal)));

        lone.AssertSaid($"cannot change the journal to {OtherThan(journal)}");
        lone.AssertSaid("full");
        AssertOnly(journal, lone.Folder);
        await lone.Start(journal);
        await lone.AssertHoldsAll();
        await lone.Node.Kill();
        disk.Free();
        await lone.Start(OtherThan(journal));
        AssertOnly(OtherThan(journal), lone.Folder);
        await lone.AssertHoldsAll();
    }

    private async Task ChangeAndChangeBack(Func<Node, Task> end, params string[] settings)
    {
        using var lone = new LoneNode(_folder.Path, settings);
        await lone.Start(Sqlite);
        foreach (var journal in (string[])[Segments, Sqlite])
        {
            await lone.Write();
            await end(lone.Node);

            await lone.Start(journal);

            await Shell.Says(lone.Node.Process, $"{Changed}: the data folder's journal is now {journal}");
            AssertOnly(journal, lone.Folder);
            await lone.AssertHoldsAll();
        }

        // The plugin must go on in a file that it has not made.
        await lone.Write();
        await end(lone.Node);
        await lone.Start(Sqlite);
        await lone.AssertHoldsAll();
    }
}
