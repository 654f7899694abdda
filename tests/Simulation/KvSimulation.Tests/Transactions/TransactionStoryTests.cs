using KvHistory;
using KvHistory.Transactions;

namespace KvSimulation.Tests.Transactions;

/// <summary>
/// The first of three nodes writes two keys, and later writes both again. Each transaction puts <c>t</c> and its
/// number. Links are slow, so that each step of the protocol has a time of its own.
/// </summary>
public sealed class TransactionStoryTests
{
    /// <summary>Up to six round trips, two that reopen the slot, and one to spare.</summary>
    private const int Moments = 9;

    private static readonly string[] Keys = ["tx0/x", "tx0/y"];
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(42);
    private static readonly TimeSpan DefaultDeadline = TimeSpan.FromSeconds(2);

    [SimulatedFact]
    public void A_dead_coordinator_leaves_the_keys_readable_and_written_wholly_or_not_at_all()
    {
        var outcomes = new HashSet<(Outcome, string?)>();
        for (var moment = 0; moment < Moments; moment++)
        {
            var run = Run(Step, length: 7, [.. Death(moment), .. Reads(TimeSpan.FromSeconds(4))]);

            outcomes.Add((Second(run).Outcome, Assert.Single(ValuesRead(run).Distinct())));
        }

        Assert.Contains((Outcome.Unknown, "t1"), outcomes);
        Assert.Contains((Outcome.Unknown, "t2"), outcomes);
    }

    [SimulatedFact, Needs(Need.Time)]
    public void A_watcher_gets_the_commit_of_a_dead_coordinator_which_another_node_finishes()
    {
        var (readAt, finished) = (TimeSpan.FromSeconds(15), 0);
        var watch = new PlannedWatch(3, TimeSpan.Zero, Client: 1000, Node: 1, "tx", For: null, 2 * DefaultDeadline);
        for (var moment = Moments / 2; moment < Moments; moment++)
        {
            var run = Run(Step, length: 18, [watch, .. Death(moment), .. Reads(readAt)]);

            var firstRead = run.History.Operations.First(read => read.Client == 1).Start;
            var notices = run.History.Entries.OfType<WatchNotice>().Where(notice => notice.At < firstRead).ToList();
            Assert.Equal(ValuesRead(run), Keys.Select(key => notices.Last(notice => notice.Key == key).Item?.Value));
            finished += run.Reached["transaction: commit finished by another node"];
        }

        Assert.True(finished > 0, "the coordinator never died between its commit and the reopening of its slot");
    }

    [SimulatedFact]
    public void A_transaction_on_slow_links_succeeds_with_defaults_while_another_client_reads_its_keys()
    {
        // A client on slow hardware skips what falls due while it is busy.
        var reads = Enumerable.Range(0, 240).Select(turn => Read(
            100 + turn, TimeSpan.FromSeconds(11) + (turn * TimeSpan.FromMilliseconds(50)), Keys[turn % Keys.Length]));

        var run = Run(TimeSpan.FromMilliseconds(300), length: 24, [Write(1, at: 1), Write(2, at: 12), .. reads]);

        Assert.True(Second(run).IsAcknowledged, $"{Second(run)}");
        Assert.Contains(run.History.Operations, read => read is { Client: 1, Value: "t2" });
    }

    private static PlanElement[] Death(int moment) =>
    [
        Write(1, at: 1), Write(2, at: 3),
        new PlannedFault(-1, TimeSpan.FromSeconds(3) + ((moment + 0.7) * Step), TimeSpan.FromMinutes(1), new Crash(0)),
    ];

    private static PlannedTransaction Write(int number, int at) => new(
        number, TimeSpan.FromSeconds(at), Client: 0, Node: 0,
        [.. Keys.Select(key => new PlannedStep(OperationKind.Put, key))], 5 * DefaultDeadline);

    private static IEnumerable<PlannedOperation> Reads(TimeSpan at) =>
        Keys.Select((key, turn) => Read(10 + turn, at + TimeSpan.FromSeconds(2.1 * turn), key));

    private static PlannedOperation Read(int number, TimeSpan at, string key) => new(
        number, at, Client: 1, Node: 1 + (number % 2), OperationKind.Get, key, Quorum.Majority(3), DefaultDeadline,
        2 * DefaultDeadline, Retries: 0);

    private static RecordedCall Second(RunResult run) => run.History.Entries.OfType<RecordedCall>().ElementAt(1);

    private static List<string?> ValuesRead(RunResult run)
    {
        var reads = run.History.Operations.Where(read => read.Client == 1).ToList();
        Assert.Equal(Keys, reads.Select(read => read.Key));
        Assert.All(reads, read => Assert.True(read.IsAcknowledged, $"{read}"));
        return reads.ConvertAll(read => read.Value);
    }

    private static RunResult Run(TimeSpan roundTrip, int length, PlanElement[] story)
    {
        var options = new RunOptions
        {
            Seed = 1,
            Length = TimeSpan.FromSeconds(length),
            Transactions = true,
            Set = ["kv.cluster.enabled = off", "kv.replication.deadline = 2s"],
        };
        var run = SimulationRun.Of(new Plan(options.On(new Latencies(roundTrip, TimeSpan.Zero)), story));
        Assert.True(run.Objections.Count == 0, string.Join('\n', run.Objections));
        return run;
    }
}
