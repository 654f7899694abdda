using Xunit.Abstractions;

namespace KvCluster.Tests.Moves;

/// <summary>One quick run in the suite; tests/README.md has the variables for long ones.</summary>
[Needs(Need.Time), InGate]
public sealed class MoveTests(ITestOutputHelper output)
{
    public static TheoryData<int> Seeds =>
        [.. Enumerable.Range(LongRun.Number("KV_MOVE_SEED", 1), LongRun.Number("KV_MOVE_RUNS", 1))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Members_change_under_load_and_kills_and_every_key_keeps_its_three_copies(int seed)
    {
        using var cluster = new MovingCluster();
        var ballast = new Ballast(LongRun.Number("KV_MOVE_MB", 1));
        try
        {
            var run = new MoveRun(cluster, ballast, new Random(seed), LongRun.Number("KV_MOVE_KILLS", 1));
            var history = await run.Run();
            output.WriteLine($"{run.KillsInMoves} kills in a move, {history.AcknowledgedWrites} acknowledged writes");

            Assert.Empty(HistoryChecker.Objections(history.Operations));
            Assert.InRange(history.AcknowledgedWrites, 100, int.MaxValue);
        }
        catch
        {
            output.WriteLine(cluster.Output);
            throw;
        }
    }
}
