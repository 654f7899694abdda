namespace KvCommands.Tests.Copies;

public sealed class CopierTests : CopyTest
{
    [Theory]
    [InlineData("a/", "a/", "a/0007")]
    [InlineData("a/", "longer/", "longer/0007")]
    [InlineData("a/", "", "0007")]
    [InlineData("", "old/", "old/a/0007")]
    [InlineData("", "", "a/0007")]
    public async Task The_new_prefix_replaces_the_old_one(string from, string to, string key)
    {
        var tally = await Copy(from, to);

        Assert.Equal((Count, Count, "7"), (tally.Written, Target.Values.Count, Target.Values[key]));
        Assert.Empty(Source.Puts);
        Assert.Equal("", Said.ToString());
    }

    [Theory]
    [InlineData("a/", "a/")]
    [InlineData("a/", "a/inner/")]
    [InlineData("a/0", "a/")]
    [InlineData("a", "ab")]
    [InlineData("", "b/")]
    [InlineData("a/", "")]
    public async Task Prefixes_that_overlap_in_one_ring_are_refused_under_any_url(string from, string to)
    {
        (Target.Identity, Target.Urls) = (Source.Identity, "http://alias.invalid");

        await Fails(2, Copy(from, to, new(ExistingKeys.Overwrite), withinRing: true));
        Assert.Contains("own ring, source", await Fails(2, Copy(from, to, new(ExistingKeys.Overwrite))));

        Assert.Empty(Source.Puts.Concat(Target.Puts));
    }

    [Theory]
    [InlineData("source")]
    [InlineData("destination")]
    public async Task A_ring_that_hides_its_identity_gets_only_prefixes_that_do_not_overlap(string end)
    {
        (end == "source" ? Source : Target).Identity = null;

        Assert.Contains($"the {end} has not told", await Fails(1, Copy()));
        Assert.Equal(Count, (await Copy(to: "b/")).Written);
    }

    [Fact]
    public async Task A_destination_with_keys_needs_a_choice_and_loses_no_key()
    {
        (Target.Values["a/0001"], Target.Values["a/own"]) = ("kept", "own");

        Assert.Contains("such as 'a/0001'", await Fails(1, Copy()));
        Assert.Equal((0, "Nothing was written."), (Target.Puts.Count, Aftermath));
        Assert.Equal(1, (await Copy(settings: new(ExistingKeys.Keep))).Kept);
        Assert.Equal("kept", Target.Values["a/0001"]);
        await Copy(settings: new(ExistingKeys.Overwrite));
        Assert.Equal(("1", "own"), (Target.Values["a/0001"], Target.Values["a/own"]));
    }

    [Fact]
    public async Task Empty_values_overwrite_others()
    {
        (Source.Values["flags/on"], Target.Values["flags/on"]) = ("", "old");

        await Copy("flags/", "flags/", new(ExistingKeys.Overwrite));

        Assert.Equal("", Target.Values["flags/on"]);
    }

    [Fact]
    public async Task A_key_that_would_grow_too_long_is_named_whole_before_anything_is_written()
    {
        var key = $"a/{new string('é', 510)}z";
        Source.Values[key] = "last";

        Assert.Contains($"'{key}' would grow to 1025 bytes", await Fails(1, Copy(to: "éb/")));
        Assert.Empty(Target.Puts);
        Assert.Equal(Count + 1, (await Copy(to: "é/")).Written);
    }

    [Fact]
    public async Task A_key_that_would_become_empty_is_named_before_anything_is_written()
    {
        Source.Values["a/"] = "folder";

        Assert.Contains("'a/' would become empty", await Fails(1, Copy(to: "")));
        Assert.Empty(Target.Puts);
    }

    [Fact]
    public async Task An_expiry_stays_a_point_in_the_destinations_time_and_one_that_has_passed_is_skipped()
    {
        var now = Target.RingTime = DateTimeOffset.UtcNow.AddHours(1);
        Source.Expiries["a/0001"] = now.Value.ToUnixTimeMilliseconds();
        Source.Expiries["a/0002"] = now.Value.AddHours(1).ToUnixTimeMilliseconds();

        var tally = await Copy();

        Assert.Equal((Count - 1, 1), (tally.Written, tally.Expired));
        Assert.DoesNotContain("a/0001", Target.Values.Keys);
        Assert.Equal([("a/0002", "2", 3_600_000)], Target.Puts.Where(put => put.Ttl is not null));
    }

    [Fact]
    public async Task A_dry_run_lists_the_new_keys_and_writes_nothing()
    {
        Target.Values["b/0001"] = "old";
        var lines = new List<string>();

        await Copy(to: "b/", settings: new(ExistingKeys.Overwrite) { DryRunOutput = lines.AddRange });

        Assert.Equal(["create\tb/0000", "overwrite\tb/0001\tvalue differs"], lines.Take(2));
        Assert.Equal((Count, 0), (lines.Count, Target.Puts.Count));
    }

    [Fact]
    public async Task A_dry_run_of_a_resumed_copy_skips_the_value_that_the_real_run_would_keep()
    {
        Target.Values["a/0001"] = "a client's";
        var lines = new List<string>();

        await Copy(settings: new() { Resume = true, DryRunOutput = lines.AddRange });

        Assert.Equal(["create\ta/0000", "skip\ta/0001\talready present\tvalue differs"], lines.Take(2));
    }

    [Fact]
    public async Task Overwriting_skips_only_equal_values_that_do_not_expire_and_a_dry_run_names_the_differences()
    {
        await Copy();
        Target.Puts.Clear();
        var later = Time.GetUtcNow().AddYears(100).ToUnixTimeMilliseconds();
        Target.Values["a/0001"] = "other";
        (Source.Expiries["a/0002"], Target.Expiries["a/0003"]) = (later, later);
        (Source.Expiries["a/0004"], Target.Expiries["a/0004"]) = (later, later + 50);
        var lines = new List<string>();

        await Copy(settings: new(ExistingKeys.Overwrite) { DryRunOutput = lines.AddRange });
        var tally = await Copy(settings: new(ExistingKeys.Overwrite));

        Assert.Equal(
            [
                "skip\ta/0000\tunchanged", "overwrite\ta/0001\tvalue differs", "overwrite\ta/0002\texpiry differs",
                "overwrite\ta/0003\texpiry differs", "overwrite\ta/0004",
            ],
            lines.Take(5));
        Assert.Equal(["a/0001", "a/0002", "a/0003", "a/0004"], Target.Puts.Select(put => put.Key));
        Assert.Equal(["Copied 4 entries. Skipped: 2,496 unchanged."], tally.Describe("Copied"));
    }

    [Fact]
    public async Task A_prefix_without_keys_causes_a_warning()
    {
        await Copy("typo/", "b/");

        Assert.Contains("Warning: The source has no keys under 'typo/'.", Said.ToString());
    }

    [Fact]
    public async Task The_listing_is_never_far_ahead_of_the_writes()
    {
        for (var i = 0; i < 20_000; i++)
            Source.Values[$"a/more{i}"] = "";
        var (pages, lead) = (0, 0);
        Views.Fault = call =>
        {
            if (call == "page 0")
                lead = Math.Max(lead, (++pages * 1000) - Target.Puts.Count);
            return null;
        };

        await Copy();

        Assert.InRange(lead, 1000, 7000);
    }
}
