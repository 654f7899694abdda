using static KvCommands.Tests.Snapshots.FakeViews;

namespace KvCommands.Tests.Snapshots;

/// <summary>Rings that need no view, or have none to spare.</summary>
public sealed class ViewOpeningTests : SnapshotTest
{
    public ViewOpeningTests() => PartsAtOnce = 1;

    [Fact]
    public async Task A_ring_without_transactions_is_asked_before_and_after_the_listing()
    {
        var calls = new List<string>();
        Views.Fault = call =>
        {
            calls.Add(call);
            return call == "open" ? Problem(409, "view-not-needed") : null;
        };

        var saved = await Save();

        Assert.Equal(["keys", "check", "open", "page 0", "page 0", "page 0", "page 0", "check", "open"], calls);
        Assert.True(saved.Manifest.WholeTransactions);
        Assert.Equal("", Said.ToString());
    }

    [Fact]
    public async Task A_ring_whose_pages_say_that_it_has_no_transactions_gets_no_post()
    {
        Source.PageHeaders["Kv-Transactions"] = "none";

        await Save();

        Assert.Empty(Views.Calls);
    }

    [Fact]
    public async Task A_save_asks_for_a_view_that_is_kept_for_backups()
    {
        await Save();

        Assert.Equal([true], Views.AreForBackup.Distinct());
    }

    [Theory]
    [InlineData(403, "forbidden")]
    [InlineData(400, "no-such-route")]
    public async Task A_refused_open_does_not_pass_for_a_ring_that_needs_no_view(int status, string name)
    {
        Views.Fault = call => call == "open" ? Problem(status, name) : null;

        await Assert.ThrowsAsync<KvRefusedException>(() => Save());
    }

    [Fact]
    public async Task The_first_transaction_of_a_ring_makes_the_save_start_over_through_a_view()
    {
        var saved = await Save(store: Writing("00001.jsonl.gz", () =>
        {
            Views.AreNeeded = true;
            Source.Values["k0000"] = Source.Values["k2999"] = "transferred";
        }));

        await Restore();
        Assert.Equal(Source.Values, Target.Values);
        Assert.Equal([saved.Id], Store.Folders());
        Assert.Equal(["open", "open", "close 1"], Views.Calls);
        Assert.Contains("first transaction. Starting over", Said.ToString());
    }

    [Fact]
    public async Task A_save_waits_until_the_views_of_killed_saves_have_expired()
    {
        BusyFor(TimeSpan.FromMinutes(2));

        await Save();

        Assert.Matches(@"\A.*four are open\. Each .* Trying again for up to \d+ s\.\s*\z", Said.ToString());
    }

    [Fact]
    public async Task A_save_that_gets_no_view_in_time_fails()
    {
        BusyFor(TimeSpan.FromMinutes(4));

        var error = await Assert.ThrowsAsync<KvUnavailableException>(() => Save());

        Assert.Matches("try again later.*four are open", error.Message);
    }

    [Fact]
    public async Task After_two_opens_with_unknown_outcomes_a_save_lets_their_views_expire()
    {
        var opens = new List<DateTimeOffset>();
        Views.AreNeeded = true;
        Views.Fault = call =>
        {
            if (call != "open")
                return null;
            opens.Add(Time.GetUtcNow());
            return opens.Count <= 2 ? Problem(504, "not-enough-replicas") : null;
        };

        await Save();

        Assert.InRange((opens[1] - opens[0]).TotalSeconds, 0, 1);
        Assert.InRange((opens[2] - opens[1]).TotalSeconds, 120, 121);
        Assert.Contains("Waiting 120 s", Said.ToString());
    }

    private void BusyFor(TimeSpan length)
    {
        DateTimeOffset? end = null;
        Views.AreNeeded = true;
        Views.Fault = call => call == "open" && Time.GetUtcNow() < (end ??= Time.GetUtcNow() + length)
            ? Problem(503, "unavailable", "four are open")
            : null;
    }
}
