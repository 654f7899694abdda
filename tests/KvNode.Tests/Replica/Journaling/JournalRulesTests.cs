using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

public sealed class JournalRulesTests
{
    private const string Failed = "the journal has failed: disk full";

    [Theory]
    [InlineData("", "Opening", "the journal is being opened")]
    [InlineData("replaced", "Opening", "the journal is being opened")]
    [InlineData("failed", "Unreadable", Failed)]
    [InlineData("stopped", "Unreadable", Failed)]
    [InlineData("recovered", "Open", null)]
    [InlineData("recovered stopped", "Stopped", Failed)]
    [InlineData("recovered failed", "Reopening", Failed)]
    [InlineData("recovered failed failed", "Reopening", Failed)]
    [InlineData("recovered failed recovered", "Reopened", null)]
    [InlineData("recovered failed recovered failed", "Reopening", Failed)]
    [InlineData("recovered failed recovered written", "Open", null)]
    public void Writes_are_accepted_only_between_a_recovery_and_a_failure(string events, string stage, string? refusal)
    {
        var rules = After(events);

        Assert.Equal((stage, refusal), ($"{rules.Stage}", rules.Refusal));
    }

    [Theory]
    [InlineData("recovered", false)]
    [InlineData("recovered failed recovered", true)]
    [InlineData("recovered failed recovered written", false)]
    public void Only_the_first_write_after_a_failure_ends_the_outage(string events, bool endsOutage) =>
        Assert.Equal(endsOutage, After(events).OnWritten());

    [Fact]
    public void An_abandoned_replacement_is_refused_once_and_only_when_it_is_settled()
    {
        var rules = After("recovered failed");
        var plain = TestStore.Write(Samples.Put("a", 1), ActorRefs.Nobody);
        var replacement = plain with { IsReplacement = true };

        Assert.Equal([new JournalRefusal(plain, Failed)], rules.Abandon([replacement, plain], Failed));
        Assert.Equal([new JournalRefusal(replacement, Failed)], rules.TakeSettled());
        Assert.Empty(rules.TakeSettled());
    }

    [Theory]
    [InlineData(0, false, new[] { 4, 8 })]
    [InlineData(0.5, false, new[] { 2, 6 })]
    [InlineData(0, true, new[] { 1, 5 })]
    public void The_state_is_flushed_after_enough_entries_or_when_it_asks(double headStart, bool asksFirst, int[] due)
    {
        var rules = new JournalRules(flushAfter: 8, headStart);

        var flushes = Enumerable.Range(1, 8).Where(commit => rules.OnApplied(2, asksFirst && commit == 1)).ToArray();

        Assert.Equal(due, flushes);
    }

    [Theory]
    [InlineData(200_000, 0, new[] { 50_000, 100_000 })]
    [InlineData(200_000, 0.5, new[] { 25_000, 75_000 })]
    [InlineData(400_000, 0, new[] { 100_000 })]
    [InlineData(50_000, 0, new[] { 50_000, 100_000 })]
    public void Many_small_commits_are_flushed_sooner(int flushAfter, double headStart, int[] due)
    {
        var rules = new JournalRules(flushAfter, headStart);

        Assert.Equal(due, Enumerable.Range(1, 100_000).Where(_ => rules.OnApplied(1, false)).ToArray());
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("recovered", true)]
    [InlineData("recovered failed", false)]
    [InlineData("replaced recovered", false)]
    [InlineData("replaced recovered flushed", true)]
    [InlineData("replaced flushed recovered", true)]
    public void A_log_is_trimmed_only_while_open_and_by_its_own_event_numbers(string events, bool isTrimmed) =>
        Assert.Equal(isTrimmed, After(events).OnFlushed(10, [], []) is not null);

    [Theory]
    [InlineData(new int[0], 10, new int[0])]
    [InlineData(new[] { 11 }, 10, new int[0])]
    [InlineData(new[] { 10 }, 9, new[] { 10 })]
    [InlineData(new[] { 7, 3, 12 }, 2, new[] { 7, 3 })]
    public void A_trim_stops_before_open_promises_and_repeats_them(int[] promisedAt, long upTo, int[] repeated)
    {
        var ballot = new Version(5);
        var promises = promisedAt.Select(at => new OpenPromise(Key.Of($"k{at}"), ballot, new Version(1), at));

        var plan = After("recovered").OnFlushed(10, promises, [])!;

        Assert.Equal(upTo, plan.UpTo);
        Assert.Equal(repeated.Select(at => Entry.Promise(Key.Of($"k{at}"), ballot)), plan.Promises);
    }

    [Theory]
    [InlineData("k", 4, 1)]
    [InlineData("k", 5, 0)]
    [InlineData("other", 5, 1)]
    public void A_promise_is_kept_but_not_repeated_behind_the_entry_that_closes_it(string key, int version, int repeats)
    {
        var promise = new OpenPromise(Key.Of("k"), new Version(5), new Version(5), SequenceNr: 7);
        var pending = Entry.Tombstone(Key.Of(key), new Version((ulong)version));

        var plan = After("recovered").OnFlushed(10, [promise], [pending])!;

        Assert.Equal((6L, repeats), (plan.UpTo, plan.Promises.Count));
    }

    private static JournalRules After(string events)
    {
        var rules = new JournalRules(flushAfter: 8, headStart: 0);
        var steps = new Dictionary<string, Action>
        {
            ["recovered"] = rules.OnRecovered,
            ["written"] = () => rules.OnWritten(),
            ["replaced"] = rules.OnReplaced,
            ["flushed"] = () => rules.OnFlushed(1, [], []),
            ["failed"] = () => rules.OnFailed("disk full", rules.Stage == JournalStage.Opening, isStateStopped: false),
            ["stopped"] = () => rules.OnFailed("disk full", rules.Stage == JournalStage.Opening, isStateStopped: true),
        };
        foreach (var name in events.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            steps[name]();
        return rules;
    }
}
