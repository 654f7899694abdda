using KvCommands.Snapshots.Archive;
using KvPlatform;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class RevertTests : ArchiveTest
{
    private const string Listed = "1a1fc30134807e32";

    private readonly List<string> _printed = [];

    public RevertTests() => (Target.Identity, Target.ListedVersion) = (Source.Identity, Listed);

    [Fact]
    public async Task Only_keys_that_differ_are_written_each_if_it_is_still_as_listed()
    {
        var at = await Archive("k/gone=1 k/same=2 k/wrong=3 k/z=4");
        Fill("a=other k/new=5 k/same=2 k/wrong=6");

        var reverter = await Revert(at);

        Assert.Equal("a=other k/gone=1 k/same=2 k/wrong=3 k/z=4", TargetText());
        Assert.Equal(["create\tk/gone", "delete\tk/new", "overwrite\tk/wrong", "create\tk/z"], _printed);
        Assert.Equal(
            ["k/gone absent", $"k/new {Listed}", $"k/wrong {Listed}", "k/z absent"],
            Target.Conditions.Select(entry => $"{entry.Key} {entry.Value}").Order(StringComparer.Ordinal));
        Assert.Equal(0, reverter.Left);
        Assert.Equal(["Created 2 entries, overwrote 1 and deleted 1."], reverter.Describe());
    }

    [Fact]
    public async Task A_dry_run_shows_both_values_and_writes_nothing()
    {
        var at = await Archive("k/gone=1 k/wrong=3");
        Fill("k/new=5 k/wrong=\e6");

        await Revert(at, isDryRun: true);

        Assert.Equal(
            ["create\tk/gone", "+\t1", "delete\tk/new", "-\t5", "overwrite\tk/wrong", "-\t\\x1b6", "+\t3"], _printed);
        Assert.Empty(Target.Conditions);
    }

    [Fact]
    public async Task A_live_value_that_expires_and_a_key_that_changes_meanwhile_are_left()
    {
        var at = await Archive("k/busy=1 k/lease=old k/renewed=same");
        Fill("k/busy=2 k/lease=held k/new-lease=held k/renewed=same");
        foreach (var key in Target.Values.Keys.Skip(1))
            Target.Expiries[key] = Samples.Now.AddDays(1).ToUnixTimeMilliseconds();
        Target.Fault = (_, _) => 412;

        var reverter = await Revert(at);

        Assert.Equal("k/busy=2 k/lease=held k/new-lease=held k/renewed=same", TargetText());
        Assert.Equal(["leave\tk/busy\tchanged meanwhile", "leave\tk/lease\texpires"], _printed[..2]);
        Assert.Equal(4, reverter.Left);
    }

    [Fact]
    public async Task A_saved_value_keeps_its_expiry_and_is_gone_once_that_has_passed()
    {
        using var writer = await Begin();
        writer.Add(new("k/alive", [49], Samples.Now.AddHours(1)));
        writer.Add(new("k/expired", [49], Samples.Now));
        var at = Point(writer);
        Target.RingTime = Samples.Now.AddMinutes(59);

        await Revert(at);

        Assert.Equal([("k/alive", "1", 60_000)], Target.Puts);
    }

    [Fact]
    public async Task An_expiry_that_was_shortened_is_a_difference_but_one_that_was_extended_is_none()
    {
        using var writer = await Begin();
        writer.Add(new("k/extended", [49], Samples.Now.AddDays(2)));
        writer.Add(new("k/shortened", [49], Samples.Now.AddDays(2)));
        var at = Point(writer);
        Target.RingTime = Samples.Now;
        Fill("k/extended=1 k/shortened=1");
        Target.Expiries["k/extended"] = Samples.Now.AddDays(3).ToUnixTimeMilliseconds();
        Target.Expiries["k/shortened"] = Samples.Now.AddDays(1).ToUnixTimeMilliseconds();

        var reverter = await Revert(at);

        Assert.Equal(["leave\tk/shortened\texpires"], _printed);
        Assert.Equal(1, reverter.Left);
    }

    [Fact]
    public async Task On_a_ring_with_transactions_an_extended_expiry_is_left_and_reported()
    {
        using var writer = await Begin();
        writer.Add(new("k/subscription", [49], Samples.Now.AddDays(2)));
        var at = Point(writer);
        (Target.RingTime, TargetViews.AreNeeded) = (Samples.Now, true);
        Fill("k/subscription=1");
        Target.Expiries["k/subscription"] = Samples.Now.AddDays(30).ToUnixTimeMilliseconds();

        Assert.Equal(1, (await Revert(at)).Left);
    }

    [Fact]
    public async Task The_ring_is_listed_through_one_view()
    {
        var at = await Archive("k/1=1");
        TargetViews.AreNeeded = true;

        Assert.Equal(0, (await Revert(at)).Left);

        Assert.Contains(Target.PageQueries, query => query.Contains("values=1") && query.Contains("view="));
        Assert.Equal(["open", "close 1"], TargetViews.Calls);
    }

    [Fact]
    public async Task A_created_key_that_a_transaction_had_deleted_meanwhile_is_reported()
    {
        var at = await Archive("k/before=1 k/after=1");
        TargetViews.AreNeeded = true;
        (TargetViews.Images["k/before"], TargetViews.Images["k/after"], TargetViews.Images["k/new"]) =
            (true, false, true);

        Assert.Equal(1, (await Revert(at)).Left);
        Assert.Equal("leave\tk/before\tchanged meanwhile", _printed[^1]);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    [InlineData(2, 0)]
    public async Task A_created_key_is_reported_if_a_transaction_has_found_an_older_value(int version, int left)
    {
        var at = await Archive("k/job=1");
        // After the listing, a client has put the key, and a transaction has deleted it again.
        (TargetViews.AreNeeded, TargetViews.Images["k/job"], TargetViews.ImageVersion) = (true, false, version);

        Assert.Equal(left, (await Revert(at)).Left);
    }

    [Fact]
    public async Task A_first_transaction_before_the_last_write_is_no_success()
    {
        var at = await Archive("k/1=1");
        Target.Fault = (_, _) =>
        {
            TargetViews.AreNeeded = true;
            return null;
        };

        Assert.Contains("first transaction", (await Assert.ThrowsAsync<CommandFailure>(() => Revert(at))).Message);
        Assert.Empty(TargetViews.Open);
    }

    [Fact]
    public async Task A_view_that_the_ring_closes_ends_it()
    {
        var at = await Archive("k/1=1");
        TargetViews.AreNeeded = true;
        TargetViews.Fault = call => call == "page 1" ? FakeViews.Problem(410, "view-closed") : null;

        Assert.Contains("too early", (await Assert.ThrowsAsync<CommandFailure>(() => Revert(at))).Message);
    }

    [Fact]
    public async Task An_unknown_outcome_ends_it_and_a_repeat_finishes_it()
    {
        var at = await Archive("k/1=1 k/2=2");
        Target.Fault = (key, _) => key == "k/1" ? 504 : null;
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Revert(at));
        Target.Fault = (_, _) => null;

        await Revert(at);

        Assert.Equal(["create\tk/2", "create\tk/1"], _printed);
    }

    [Fact]
    public async Task A_key_that_has_expired_early_is_created_once_it_counts_as_absent()
    {
        var at = await Archive("k/1=1 k/2=2");
        var tries = 0;
        (Target.ProblemName, Target.Fault) = ("expired-early", (key, _) => key == "k/1" && tries++ < 3 ? 503 : null);

        var reverter = await Revert(at, time: SkippingClock.ForPeriodicTimers());

        Assert.Equal(("k/1=1 k/2=2", 4, 0), (TargetText(), tries, reverter.Left));
        Assert.Equal(["create\tk/2", "create\tk/1"], _printed);
        Assert.Contains("Waiting up to 60 s for 1 entry", Said.ToString());
    }

    [Fact]
    public async Task More_differences_than_fit_a_batch_are_all_reverted()
    {
        var at = await Archive(string.Join(' ', Enumerable.Range(0, 1500).Select(i => $"k/{2 * i:D4}=v")));
        Fill(string.Join(' ', Enumerable.Range(0, 1500).Select(i => $"k/{2 * i + 1:D4}=v")));

        await Revert(at);

        Assert.Equal(Enumerable.Range(0, 1500).Select(i => $"k/{2 * i:D4}"), Target.Values.Keys);
    }

    [Fact]
    public async Task A_terminal_shows_progress_though_the_ring_has_none_of_the_keys()
    {
        await Revert(await Archive("k/gone=1"), isTerminal: true);

        Assert.Matches(@"Reverting \[.*\] 1 entry", Said.ToString());
    }

    [Fact]
    public async Task A_prefix_that_is_not_wholly_covered_and_another_ring_are_refused()
    {
        using var writer = await Begin("k/");
        var at = Point(writer);

        Assert.Contains("only keys under 'k/', which does not cover 'k'", Refusal("k", Source.Identity));
        Assert.Contains("of the ring source, not of this one", Refusal("k/", "other"));
        using var saved = RevertCommand.Find(Store, "k/sub", at, writer.Id, "other", Said.WriteLine);
        Assert.Equal(writer.Id, saved.SnapshotId);

        string Refusal(string prefix, string? ring)
        {
            var refusal = Assert.Throws<CommandFailure>(
                () => RevertCommand.Find(Store, prefix, at, id: null, ring, Said.WriteLine));
            Assert.Equal(ExitCode.BadUsage, refusal.Code);
            return refusal.Message;
        }
    }

    [Fact]
    public async Task A_time_that_only_an_earlier_ring_covers_is_answered_with_its_snapshot()
    {
        using var earlier = await Begin();
        var at = Point(earlier);
        Source.Identity = Target.Identity = "restored";
        await Archive("");

        var refusal = await Assert.ThrowsAsync<CommandFailure>(() => Revert(at));

        Assert.Contains("of the ring source, not of this one", refusal.Message);
        Assert.Contains($"add --id {earlier.Id}", refusal.Message);
    }

    private async Task<DateTimeOffset> Archive(string changes)
    {
        using var writer = await Begin();
        return Point(writer, changes);
    }

    private void Fill(string entries)
    {
        foreach (var entry in entries.Split(' ').Select(word => word.Split('=')))
            Target.Values[entry[0]] = entry[1];
    }

    private async Task<Reverter> Revert(
        DateTimeOffset at, bool isDryRun = false, bool isTerminal = false, TimeProvider? time = null)
    {
        using var client = TargetViews.Connect();
        using var saved = RevertCommand.Find(Store, "k/", at, id: null, Target.Identity, Said.WriteLine);
        var reverter = new Reverter(client, isDryRun, _printed.AddRange, new(Said, isTerminal, Time), time ?? Time);
        await reverter.RunAsync(saved, "k/");
        return reverter;
    }
}
