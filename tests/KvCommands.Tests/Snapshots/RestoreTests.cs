using System.Text.Json.Nodes;

namespace KvCommands.Tests.Snapshots;

public sealed class RestoreTests : SnapshotTest
{
    [Fact]
    public async Task A_new_ring_that_lacks_a_founder_is_refused_at_once_unless_the_restore_overwrites()
    {
        await Save();
        (Target.MissingFounder, Target.Date) = ("kv-3:4053", Samples.Now.AddYears(1));

        var refusal = await Assert.ThrowsAsync<CommandFailure>(() => Restore());

        Assert.Matches("waiting for kv-3:4053.*--overwrite", refusal.Message);
        Assert.Empty(Target.Puts);
        await Restore(new(Existing: ExistingKeys.Overwrite));
        Assert.Equal(Source.Values, Target.Values);
    }

    [Fact]
    public async Task Odd_keys_and_a_line_beyond_the_limit_of_import_come_back()
    {
        (Source.Values["\0\n\"\uFFFF"], Source.Values["z\U0001F600"]) = ("\0", new('x', 9 << 20));
        await Save();

        await Restore();

        Assert.Equal(Source.Values, Target.Values);
    }

    [Fact]
    public async Task An_entry_whose_expiry_has_passed_is_saved_with_it_and_counted_but_not_restored()
    {
        Views.AreNeeded = true;
        Source.Expiries["k0001"] = Samples.Now.ToUnixTimeMilliseconds();
        Source.Expiries["k0002"] = Samples.Now.AddDays(1).ToUnixTimeMilliseconds();
        var saved = await Save();

        var tally = await Restore();

        Assert.Equal(Samples.Now, Assert.Single(saved.Read("k0001")).ExpiresAt);
        Assert.Equal("Restored 2,999 entries. Skipped: 1 expired.", Assert.Single(tally.Describe("Restored")));
        Assert.DoesNotContain("k0001", Target.Values.Keys);
        Assert.Equal("k0002", Assert.Single(Target.Puts, put => put.Ttl is not null).Key);
    }

    [Fact]
    public async Task Existing_keys_are_kept_or_replaced_only_on_request_and_never_deleted()
    {
        await Save();
        (Target.Values["k0001"], Target.Values["other"]) = ("newer", "stays");

        await Assert.ThrowsAsync<CommandFailure>(() => Restore());
        await Assert.ThrowsAsync<CommandFailure>(() => Restore(new(Resume: true)));
        Assert.Empty(Target.Puts);
        Assert.Equal(2999, (await Restore(new(Existing: ExistingKeys.Keep))).Written);
        Assert.Equal("newer", Target.Values["k0001"]);
        await Restore(new(Existing: ExistingKeys.Overwrite));
        Assert.Equal((Source.Values["k0001"], "stays"), (Target.Values["k0001"], Target.Values["other"]));
    }

    [Fact]
    public async Task Restoring_the_snapshot_of_an_emptied_ring_names_the_last_full_one()
    {
        var full = await Save();
        Source.Values.Clear();
        Source.Values["k"] = "v";
        await Save();

        Assert.Equal(1, (await Restore()).Written);

        Assert.Contains($"far fewer entries than {full.Id}", Said.ToString());
    }

    [Theory]
    [InlineData(false, 2048)]
    [InlineData(true, 0)]
    public async Task A_resumed_restore_skips_what_is_done_unless_the_ring_was_emptied(bool isEmptied, int skipped)
    {
        await Save();
        await Interrupt();
        if (isEmptied)
            Target.Values.Clear();

        Assert.Equal(skipped, (await Restore(new(Resume: true))).Earlier);
        Assert.Equal(Source.Values, Target.Values);
    }

    [Fact]
    public async Task A_restore_that_could_not_save_its_progress_is_not_resumed_over_deleted_keys()
    {
        await Save();
        StateName = Path.Combine("missing", "state");
        await Interrupt();
        Target.Values.Remove("k0000");

        Assert.Contains("Found no interrupted restore", await Refusal(new(Resume: true)));
        Assert.DoesNotContain("k0000", Target.Values.Keys);
    }

    [Fact]
    public async Task The_state_of_a_release_that_hashed_the_values_is_resumed_more_than_once()
    {
        const string ReleasedDigest = "09180A3FB0AD0697475CDEAF80450862CCBE198AB60DDE18423B907166D371D3";
        await Save();
        await Interrupt();
        Assert.NotEqual(ReleasedDigest, State.Load()!.Done.Digest);
        var state = JsonNode.Parse(File.ReadAllText(State.Path))!.AsObject();
        Assert.True(state.Remove("omitsValues"));
        state["done"]!["digest"] = ReleasedDigest;
        File.WriteAllText(State.Path, state.ToJsonString());

        await Interrupt(new(Resume: true));

        Assert.Equal(2048, (await Restore(new(Resume: true))).Earlier);
        Assert.Equal(Source.Values, Target.Values);
    }

    [Theory]
    [InlineData("", 3000)]
    [InlineData("k1", 1000)]
    [InlineData("x", 0)]
    public async Task The_check_before_a_restore_counts_the_entries_of_its_prefix(string prefix, int count) =>
        Assert.Equal(count, (await Save()).VerifyChecksums(prefix, new(Said, false, Time)));

    [Fact]
    public async Task A_restore_is_not_resumed_with_another_snapshot_or_ring()
    {
        var first = await Save();
        await Interrupt();
        await Save();

        Assert.Contains($"--id {first.Id}", await Refusal(new(Resume: true)));
        Target.Identity = "third";
        Assert.Contains("this is the ring third", await Refusal(new(Resume: true), first.Id));
    }

    [Fact]
    public async Task A_prefix_outside_the_snapshot_is_refused()
    {
        await Save(prefix: "k");

        Assert.Contains("only keys under 'k'", await Refusal(new("x")));
    }

    [Fact]
    public async Task A_ring_whose_clock_is_over_two_minutes_behind_is_refused()
    {
        var written = Target.Date.AddSeconds(121).ToUnixTimeMilliseconds();
        Source.ListedVersion = $"{written << 20:x16}";
        await Save();

        Assert.Contains("would go backwards", await Refusal(new()));
        Assert.Empty(Target.Puts);
    }

    [Fact]
    public async Task A_clock_that_is_a_little_behind_is_waited_for()
    {
        var written = Target.Date.AddSeconds(100).ToUnixTimeMilliseconds();
        Source.ListedVersion = $"{written << 20:x16}";
        await Save();

        var restore = Restore();
        Time.Advance(TimeSpan.FromSeconds(100));
        Assert.Contains("Waiting 101 s", Said.ToString());
        Assert.Empty(Target.Puts);
        Time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(3000, (await restore.WaitAsync(TimeSpan.FromMinutes(1))).Written);
    }

    private async Task Interrupt(RestoreSettings? settings = null)
    {
        Target.Fault = (key, _) => key == "k2500" ? 413 : null;
        var failure = await Assert.ThrowsAsync<InvalidDataException>(() => Restore(settings));
        Assert.Matches("'k2500'.*kv.http.max-value-size", failure.Message);
        Target.Fault = (_, _) => null;
    }

    private async Task<string> Refusal(RestoreSettings settings, string? id = null) =>
        (await Assert.ThrowsAsync<CommandFailure>(() => Restore(settings, id))).Message;
}
