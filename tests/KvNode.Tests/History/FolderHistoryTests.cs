using KvMessages.Peer;
using KvNode.History;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.History;

public sealed class FolderHistoryTests
{
    /// <summary>A run that ended with event 12, and one that has synced event 20.</summary>
    private static readonly FolderHistory TwoRuns =
        new FolderHistory { Address = "a:1", Incarnation = 5, Table = "t", Serial = 7 }
            .Begin(100, default, isIntact: true).Reach(At(10)).Begin(200, At(12), isIntact: true).Reach(At(20));

    [Theory]
    [InlineData(100, 12, true)]
    [InlineData(100, 13, false)]
    [InlineData(200, 20, true)]
    [InlineData(200, 21, false)]
    [InlineData(50, 0, false)]
    [InlineData(150, 0, false)]
    [InlineData(300, 0, false)]
    public void A_point_is_in_the_past_only_if_its_own_run_has_reached_it(long run, long last, bool isIncluded) =>
        Assert.Equal(isIncluded, TwoRuns.Includes(run, At(last)));

    [Fact]
    public void A_journal_that_is_rolled_back_just_after_a_restart_lacks_what_the_run_before_had_reached()
    {
        var restarted = FolderHistory.None.Begin(1000, default, isIntact: true).Begin(2000, new(0, 5), isIntact: true);

        var rolledBack = restarted.Begin(3000, new(0, 2), isIntact: true);

        Assert.True(restarted.Includes(1000, new(0, 4)));
        Assert.False(rolledBack.Includes(1000, new(0, 4)));
    }

    [Fact]
    public void Forgotten_runs_are_taken_on_trust_and_a_clock_that_is_behind_names_no_run_twice()
    {
        var history = Enumerable.Range(0, 2 * FolderHistory.MaxRuns)
            .Aggregate(TwoRuns, (past, _) => past.Begin(now: 0, At(20), isIntact: true));

        Assert.Equal(FolderHistory.MaxRuns, history.Runs.DistinctBy(run => run.Began).Count());
        Assert.True(history.Includes(100, At(12)));
        Assert.False(history.Includes(history.Runs[^1].Began + 1, At(0)));
    }

    [Fact]
    public void A_new_run_vouches_only_for_what_was_synced_and_is_still_there()
    {
        Assert.Equal(At(20), TwoRuns.Begin(300, At(25), isIntact: true).Runs[^1].Reached);
        Assert.Equal(default, TwoRuns.Begin(300, At(3), isIntact: false).Runs[^1].Reached);
    }

    [Fact]
    public void The_text_holds_everything_and_what_a_later_release_adds_is_skipped()
    {
        const string text =
            "node a:1 5\ntable t 7\nfloor 3\nring 00000000000000ab 9 1 transactions\norigin 0000000000000000 8 0\n"
            + "run 100 1 12\nrun 200 1 20\npeer b:1 1 2 3 4\n";
        var history = TwoRuns with
        {
            Cutoff = new Version(3),
            Lineage = new Lineage(0xab, 9, Dead: 1) { HasTransactions = true },
            Origin = new Lineage(0, 8),
            Peers = TwoRuns.Peers.Add("b:1", new FolderProgress(1, 2, 3, 4)),
        };

        Assert.Equal(text, history.ToString());
        Assert.Equal(text, HistoryText.Read(text.Replace("t 7", "t 7 more") + "colour blue\n").ToString());
        Assert.Contains("is damaged", Assert.Throws<IOException>(() => HistoryText.Read("run x 1 2\n")).Message);
    }

    private static JournalPosition At(long last) => new(1, last);
}
