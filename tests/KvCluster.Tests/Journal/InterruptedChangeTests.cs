using KvCluster.Tests.Crash;
using static KvTesting.Processes.Journals;

namespace KvCluster.Tests.Journal;

/// <summary>Kills a node at a chosen system call of a change of journal.</summary>
[Needs(Need.Tracing, Need.Time)]
public sealed class InterruptedChangeTests
{
    private const int Killed = 128 + 9;
    private const string Renames = "/^rename";
    private const string Deletes = "/^(unlink|rmdir)";

    /// <summary>The old journal, the calls and the file of the kill, and the journal that then counts.</summary>
    public static TheoryData<string, string, string, string> Steps { get; } = new()
    {
        { Sqlite, Renames, "segments/index.new", Sqlite },
        { Sqlite, Renames, "format.new", Sqlite },
        { Sqlite, Deletes, "journal.db", Segments },
        { Segments, "pwrite64", "journal.db-wal", Segments },
        { Segments, Renames, "format.new", Segments },
        { Segments, Deletes, "segments/index", Sqlite },
    };

    [Theory, MemberData(nameof(Steps))]
    public async Task A_change_that_was_killed_is_completed_by_the_next_start(
        string old, string calls, string file, string counting)
    {
        using var folder = new TestFolder();
        using var lone = new LoneNode(folder.Path);
        await Interrupt(lone, old, calls, file);
        Assert.Equal(counting, Of(lone.Folder));

        await AssertGoesOn(lone, OtherThan(old));
    }

    [Theory, MemberData(nameof(Steps)), Needs(Need.LoopDevices)]
    public async Task After_a_power_cut_during_a_change_the_node_can_go_back_to_its_old_journal(
        string old, string calls, string file, string counting)
    {
        using var disk = new LoopDisk();
        using var lone = new LoneNode(Path.Combine(disk.Path, "data"), "--set", "kv.storage.min-free-space=0");
        await Interrupt(lone, old, calls, file);
        await disk.CutPowerUnder();
        Assert.Equal(counting, Of(lone.Folder));

        await AssertGoesOn(lone, old);
    }

    private static async Task Interrupt(LoneNode lone, string old, string calls, string file)
    {
        await lone.Start(old);
        await lone.Write();
        await lone.Node.Kill();
        lone.Node.Through = Strace.KillingAt(calls, Path.Combine(lone.Folder, file));
        Assert.Equal(Killed, await lone.FailToStart(OtherThan(old)));
        lone.Node.Through = [];
        Assert.Equal([Sqlite, Segments], FoundIn(lone.Folder));
    }

    private static async Task AssertGoesOn(LoneNode lone, string journal)
    {
        await lone.Start(journal);
        await lone.AssertHoldsAll();
        AssertOnly(journal, lone.Folder);
        await lone.Write(count: 5);
        await lone.Node.Kill();
        await lone.Start(journal: null);
        await lone.AssertHoldsAll();
    }
}
