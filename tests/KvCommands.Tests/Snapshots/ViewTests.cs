using static KvCommands.Tests.Snapshots.FakeViews;

namespace KvCommands.Tests.Snapshots;

/// <summary>A save writes its first two parts between pages, and its third after the last one.</summary>
public sealed class ViewTests : SnapshotTest
{
    public ViewTests()
    {
        Views.AreNeeded = true;
        PartsAtOnce = 1;
    }

    [Fact]
    public async Task The_view_is_closed_before_the_last_part_is_written()
    {
        var open = new List<int>();

        var saved = await Save(store: Writing(".jsonl.gz", () => open.Add(Views.Open.Count)));

        Assert.Equal([1, 1, 0], open);
        Assert.Equal(["open", "close 1"], Views.Calls);
        Assert.Contains(
            "\"wholeTransactions\": true", File.ReadAllText(Store.PathOf(saved.Id, SnapshotNames.Manifest)));
        Assert.Equal("", Said.ToString());
    }

    [Fact]
    public async Task The_view_is_renewed_while_an_upload_blocks_and_a_failed_renewal_is_reported()
    {
        Views.Fault = call => call == "renew 1" && Renewals() == 1 ? Problem(403, "forbidden") : null;

        await Save(store: Writing("00001.jsonl.gz", () =>
        {
            for (var renewals = 1; renewals <= 10; renewals++)
            {
                Time.Advance(TimeSpan.FromSeconds(30));
                Assert.True(SpinWait.SpinUntil(() => Renewals() >= renewals, Eventually.Patience), "a renewal");
            }
        }));

        Assert.Equal(["open", "close 1"], Views.Calls.Where(call => call != "renew 1"));
        Assert.Matches("could not be renewed.*Trying again", Said.ToString());

        int Renewals() => Views.Calls.Count(call => call == "renew 1");
    }

    [Fact]
    public async Task A_closed_view_makes_the_save_start_over_and_nothing_of_it_is_kept()
    {
        var saved = await Save(store: Writing("00001.jsonl.gz", () =>
        {
            if (Views.Open.TryRemove(1, out _))
                Source.Values["k0000"] = "later";
        }));

        await Restore();
        Assert.Equal(Source.Values, Target.Values);
        Assert.Equal([saved.Id], Store.Folders());
        Assert.Equal(["open", "close 1", "open", "close 2"], Views.Calls);
        Assert.Matches("Starting over with a new one. The cause: .*as the test wishes", Said.ToString());
    }

    [Fact]
    public async Task A_save_gives_up_when_its_third_view_is_closed()
    {
        var error = await Assert.ThrowsAsync<CommandFailure>(
            () => Save(store: Writing("00001.jsonl.gz", Views.Open.Clear)));

        Assert.Matches("has started 3 times.*The last cause: .*as the test wishes", error.Message);
        Assert.Empty(Ids);
    }

    [Fact]
    public async Task A_page_that_does_not_name_the_view_is_not_used()
    {
        Views.Fault = call => call == "page 1" ? Answer(200, new { entries = Array.Empty<object>() }) : null;

        var error = await Assert.ThrowsAsync<KvUnavailableException>(() => Save());

        Assert.Contains("has ignored the view", error.Message);
        Assert.Empty(Views.Open);
    }

    [Fact]
    public async Task A_store_that_fails_leaves_no_view_open()
    {
        await Assert.ThrowsAsync<IOException>(() => Save(store: Refusing("write")));

        Assert.Equal(["open", "close 1"], Views.Calls);
    }

    [Fact]
    public async Task An_interrupted_save_closes_its_view_and_opens_no_other()
    {
        await Assert.ThrowsAsync<CommandFailure>(() => Save(store: Writing("00001.jsonl.gz", () =>
        {
            Saver!.Interrupt();
            Assert.True(SpinWait.SpinUntil(() => Views.Open.IsEmpty, Eventually.Patience), "the view is closed");
        })));

        Assert.Equal(["open", "close 1"], Views.Calls);
    }

    [Fact]
    public async Task A_view_that_cannot_be_closed_is_asked_again_and_reported_but_fails_no_save()
    {
        Views.Fault = call => call == "close 1" ? Problem(504, "not-enough-replicas") : null;

        var saved = await Save();

        Assert.Equal([saved.Id], Ids);
        Assert.True(Views.Calls.Count(call => call == "close 1") > 1);
        Assert.Contains("could not be closed, and will expire", Said.ToString());
    }

    [Fact]
    public async Task Only_snapshots_of_earlier_releases_come_with_a_caveat()
    {
        var (earlier, recent) = (await Save(), await Save());
        var path = Store.PathOf(earlier.Id, SnapshotNames.Manifest);
        File.WriteAllLines(path, File.ReadAllLines(path).Where(line => !line.Contains("wholeTransactions")));

        Assert.EndsWith($"transaction: {earlier.Id}.", SnapshotText.Caveat(Catalog.List()));
        Assert.Null(SnapshotText.Caveat([Catalog.Get(recent.Id)]));
        Assert.Matches(
            "\"wholeTransactions\":false.*\n.*\"wholeTransactions\":true", SnapshotText.JsonLines(Catalog.List()));
    }
}
