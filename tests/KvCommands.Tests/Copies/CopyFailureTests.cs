using static KvCommands.Tests.Snapshots.FakeViews;

namespace KvCommands.Tests.Copies;

public sealed class CopyFailureTests : CopyTest
{
    [Fact]
    public async Task An_interrupted_copy_says_how_to_finish_it()
    {
        Source.RefusedAfter = "a/1500";

        Assert.StartsWith("Cannot read the source.", await Fails(4, Copy()));
        Assert.Matches(@"incomplete, after 1.024 entries written\. .* with --resume", Aftermath);

        (Source.RefusedAfter, Source.Values["a/0000"]) = (null, "changed");
        var tally = await Copy(settings: new() { Resume = true });
        Assert.Equal((Count - 1, 1, Count), (tally.Written, tally.Taken, Target.Values.Count));
        Assert.Contains("'a/0000' has got another value", Said.ToString());
    }

    [Fact]
    public async Task What_a_client_writes_meanwhile_stays_and_is_named_unless_it_is_the_same_value()
    {
        // Batches run side by side, so only a key's own put is sure to come after the client's write.
        Target.Fault = (key, _) =>
        {
            if (key is "a/2498" or "a/2499")
                Target.Values.TryAdd(key, key == "a/2498" ? "2498" : "1");
            return null;
        };

        var tally = await Copy();

        Assert.Equal((Count - 1, "1"), (tally.Written, Target.Values["a/2499"]));
        var warning = Assert.Single(Said.ToString().Split('\n'), line => line.Contains("Warning"));
        Assert.Contains("'a/2499' has got", warning);
        Assert.Equal(1, Assert.Throws<CommandFailure>(tally.RequireNoneTaken).Code);
    }

    [Theory]
    [InlineData(null, 60, 1)]
    [InlineData(60, null, 1)]
    [InlineData(60, 30, 1)]
    [InlineData(60, 59, 0)]
    [InlineData(60, 90, 0)]
    public async Task The_same_value_counts_as_copied_only_if_it_lasts_as_long(int? wanted, int? found, int taken)
    {
        Target.RingTime = DateTimeOffset.UtcNow;
        var now = Target.RingTime.Value.ToUnixTimeMilliseconds();
        Target.Values["a/0000"] = Source.Values["a/0000"];
        (Source.Expiries["a/0000"], Target.Expiries["a/0000"]) = (now + (wanted * 1000), now + (found * 1000));

        var tally = await Copy(settings: new() { Resume = true });

        Assert.Equal((Count - taken, taken), (tally.Written, tally.Taken));
    }

    [Fact]
    public async Task A_copied_value_that_expires_while_it_is_compared_is_not_taken_for_a_clients()
    {
        Target.RingTime = DateTimeOffset.UtcNow;
        var end = Target.RingTime.Value.AddSeconds(5).ToUnixTimeMilliseconds();
        Target.Values["a/0000"] = Source.Values["a/0000"];
        (Source.Expiries["a/0000"], Target.Expiries["a/0000"]) = (end, end);
        Target.Fault = (key, _) =>
        {
            if (key == "a/0001" && Target.Values.Remove("a/0000"))
            {
                Target.RingTime += TimeSpan.FromSeconds(5);
                Time.Advance(TimeSpan.FromSeconds(5));
            }

            return null;
        };

        var tally = await Copy(settings: new() { Resume = true });

        Assert.Equal((Count - 1, 1, 0), (tally.Written, tally.Expired, tally.Taken));
    }

    [Theory]
    [InlineData("a/", "one", "one0000")]
    [InlineData("a", "two/", "two//0000")]
    public async Task A_slash_on_one_side_only_needs_an_option(string from, string to, string first)
    {
        Assert.Contains($"'a/0000' would become '{first}'", await Fails(2, Copy(from, to)));
        Assert.Empty(Target.Puts);

        await Copy(from, to, new() { AllowUnevenSlash = true });
        Assert.Equal(first, Target.Values.Keys.First());
    }

    [Fact]
    public async Task A_copy_without_a_node_of_the_source_writes_what_it_has_read_but_fails()
    {
        Source.PageHeaders["Kv-Left-Out"] = "c:1";

        Assert.StartsWith("The source left out c:1 for", await Fails(1, Copy()));
        Assert.Equal(Source.Values, Target.Values);
        Assert.Matches("^All that was read is copied.*A repeat needs --resume", Aftermath);
    }

    [Fact]
    public async Task A_refusal_names_the_ring_and_its_own_variable()
    {
        Target.Fault = (_, _) => 401;
        Assert.Matches("^Cannot use the destination.*Check KV_TO_API_KEY", await Fails(4, Copy()));

        Views.Fault = _ => Problem(401, "unauthorized");
        Assert.Matches("^Cannot read the source.*Check KV_API_KEY", await Fails(4, Copy()));
    }

    [Fact]
    public async Task A_value_that_is_too_large_for_the_destination_is_named()
    {
        Target.Fault = (key, _) => key == "b/0003" ? 413 : null;

        var failure = await Assert.ThrowsAsync<InvalidDataException>(() => Copy(to: "b/"));

        Assert.Matches("'b/0003'.*max-value-size", failure.Message);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(403)]
    public async Task The_source_is_read_through_one_view_which_is_closed_whatever_happens(int? fault)
    {
        (Views.AreNeeded, Target.Fault) = (true, (_, _) => fault);

        var failure = await Record.ExceptionAsync(() => Copy());

        Assert.Equal(fault is null, failure is null);
        Assert.Equal(["open", "close 1"], Views.Calls);
        Assert.DoesNotContain(true, Views.AreForBackup.Concat(TargetViews.AreForBackup));
    }

    [Fact]
    public async Task A_view_that_the_ring_closes_ends_the_copy()
    {
        Views.AreNeeded = true;
        Views.Fault = call => call == "page 1" && Source.PageQueries.Exists(query => query.Contains("view="))
            ? Problem(410, "view-closed")
            : null;

        Assert.Contains("closed the listing's view", await Fails(1, Copy()));
    }

    [Fact]
    public async Task A_first_transaction_during_the_copy_is_no_success()
    {
        Views.Fault = call =>
        {
            Views.AreNeeded |= call == "page 0";
            return null;
        };

        Assert.Contains("first transaction", await Fails(1, Copy()));
        Assert.Empty(Views.Open);
    }
}
