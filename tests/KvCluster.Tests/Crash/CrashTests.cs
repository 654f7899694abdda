using Xunit.Abstractions;

namespace KvCluster.Tests.Crash;

/// <summary>
/// kill -9 at any moment loses no acknowledged write: clients record what they were told, nodes are killed again and
/// again, and the history is judged afterwards. <see cref="CrashSettings"/> says how to make the runs longer.
/// </summary>
[Needs(Need.Time)]
public sealed class CrashTests(ITestOutputHelper output)
{
    /// <summary>Kills beyond the asked for, while some step was not hit.</summary>
    private const int MoreKills = 68;

    [Theory, EachJournal, InGate]
    public async Task A_node_killed_in_the_middle_of_every_step_loses_nothing_that_it_acknowledged(string journal)
    {
        using var cluster = await Cluster.Start(1, [.. CrashSettings.RestlessStorage, "--journal", journal]);
        await Kill(cluster, (1, 1), CrashSettings.Kills, CrashSteps.All);
        Journals.AssertOnly(journal, cluster[0].DataFolder);
    }

    [Fact, InGate]
    public Task Three_nodes_killed_all_at_once_lose_nothing_that_they_acknowledged() => KillThree(Journals.Sqlite);

    [Fact]
    public Task Three_nodes_with_segments_killed_all_at_once_lose_nothing_that_they_acknowledged() =>
        KillThree(Journals.Segments);

    private async Task KillThree(string journal)
    {
        using var cluster = await Cluster.Start(3, [.. CrashSettings.RestlessStorage, "--journal", journal]);
        await Kill(cluster, null, Math.Max(1, CrashSettings.Kills / 6), CrashSteps.None);
    }

    private async Task Kill(Cluster cluster, (int Ack, int From)? quorum, int kills, CrashSteps steps)
    {
        var history = new History();
        await using var load = new LoadDriver(
            cluster.Nodes.Select(node => node.Url), history, quorum: quorum, seed: CrashSettings.Seed,
            keysPerWorker: 32);
        var chance = new Random(CrashSettings.Seed);
        var run = new CrashRun(cluster, load, history, chance);
        try
        {
            while (run.Kills < kills || (!run.Hit.HasFlag(steps) && run.Kills < kills + MoreKills))
            {
                // The second round kills a start, so that a short run has one too.
                var killsStart = run.Kills == 1 || (run.Kills > 1 && chance.Next(5) == 0);
                await (killsStart ? run.KillWhileStarting() : run.KillUnderLoad());
            }
        }
        finally
        {
            output.WriteLine($"seed {CrashSettings.Seed}: {run}");
        }

        await load.Stop();
        await load.ReadAll();
        var objections = HistoryChecker.Objections(history.Operations);
        Assert.True(objections.Count == 0, $"seed {CrashSettings.Seed}: {string.Join('\n', objections)}");
        Assert.True(run.Hit.HasFlag(steps), $"not every step was hit: {run}");
    }
}
