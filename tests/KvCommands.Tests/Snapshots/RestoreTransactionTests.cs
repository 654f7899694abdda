namespace KvCommands.Tests.Snapshots;

/// <summary>A restore that succeeds has split no transaction of the ring that it writes to.</summary>
public sealed class RestoreTransactionTests : SnapshotTest
{
    public RestoreTransactionTests() => (TargetViews.AreNeeded, Target.Date) = (true, Samples.Now.AddYears(1));

    [Theory]
    [InlineData("Overwrite", "k0007", false, true)]
    [InlineData("Overwrite", "other", true, false)]
    [InlineData("Refuse", "k0007", true, true)]
    [InlineData("Refuse", "k0007", false, false)]
    [InlineData("Keep", "k0007", true, false)]
    public async Task It_fails_if_it_may_have_written_a_key_after_a_transaction(
        string existing, string key, bool wasAbsent, bool fails)
    {
        await Save();
        TargetViews.Images[key] = wasAbsent;

        var failure = await Record.ExceptionAsync(() => Restore(new(Existing: Enum.Parse<ExistingKeys>(existing))));

        Assert.Equal(fails ? 1 : null, ((CommandFailure?)failure)?.Code);
        Assert.Equal(fails, Said.ToString().Contains($"A transaction has written the key '{key}'"));
        Assert.Equal(Source.Values, Target.Values);
        Assert.Empty(TargetViews.Open);
    }

    [Fact]
    public async Task A_resumed_overwrite_starts_over_and_so_undoes_a_transaction_wholly()
    {
        await Save();
        Target.Fault = (key, _) => key == "k2500" ? 403 : null;
        await Assert.ThrowsAsync<KvRefusedException>(() => Restore(new(Existing: ExistingKeys.Overwrite)));
        Target.Fault = (_, _) => null;
        Target.Values["k0000"] = Target.Values["k2999"] = "transferred";

        await Restore(new(Existing: ExistingKeys.Overwrite, Resume: true));

        Assert.Equal(Source.Values, Target.Values);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_resumed_restore_fails_if_a_restored_key_has_changed_since_the_interruption(bool changes)
    {
        await Save();
        Target.Fault = (key, _) => key == "k2500" ? 403 : null;
        await Assert.ThrowsAsync<KvRefusedException>(() => Restore());
        Target.Fault = (_, _) => null;
        if (changes)
            Target.Values.Remove("k0000");

        var failure = await Record.ExceptionAsync(() => Restore(new(Resume: true)));

        Assert.Equal(changes ? 1 : null, ((CommandFailure?)failure)?.Code);
        Assert.Equal(changes ? 2999 : 3000, Target.Values.Count);
    }

    [Fact]
    public async Task A_resumed_restore_fails_if_a_key_from_after_its_checkpoint_was_renamed()
    {
        await Save();
        Target.Fault = (key, _) => key == "k2500" ? 403 : null;
        await Assert.ThrowsAsync<KvRefusedException>(() => Restore());
        Target.Fault = (_, _) => null;
        Assert.True(Target.Values.Remove("k2499"));
        Target.Values["done"] = "renamed";

        await Assert.ThrowsAsync<CommandFailure>(() => Restore(new(Resume: true)));

        Assert.Contains("A client has written the key 'done'", Said.ToString());
    }

    [Fact]
    public async Task It_fails_if_it_has_created_a_key_that_a_client_had_put_and_a_transaction_had_deleted()
    {
        await Save();
        (TargetViews.Images["k0007"], TargetViews.ImageVersion) = (false, 0);

        await Assert.ThrowsAsync<CommandFailure>(() => Restore(new()));

        Assert.Contains("A transaction has written the key 'k0007'", Said.ToString());
    }

    [Fact]
    public async Task A_transaction_that_ends_just_before_the_view_opens_makes_the_ring_count_as_taken()
    {
        await Save();
        TargetViews.Fault = call =>
        {
            if (call == "open")
                Target.Values["renamed"] = "v";
            return null;
        };

        await Assert.ThrowsAsync<CommandFailure>(() => Restore());

        Assert.Single(Target.Values);
    }

    [Fact]
    public async Task It_fails_if_an_unconfirmed_put_may_have_created_a_key_again_after_a_transaction()
    {
        await Save();
        TargetViews.Images["k0007"] = false;
        var faults = 1;
        Target.Fault = (key, _) => key == "k0007" && faults-- > 0 ? 504 : null;

        await Assert.ThrowsAsync<CommandFailure>(() => Restore(time: SkippingClock.ForPeriodicTimers()));

        Assert.Contains("A transaction has written the key 'k0007'", Said.ToString());
    }

    [Fact]
    public async Task Exports_cannot_take_the_room_of_its_view()
    {
        await Save();

        await Restore();

        Assert.Equal([true], TargetViews.AreForBackup.Distinct());
    }

    [Fact]
    public async Task Named_keys_that_the_ring_cannot_list_get_the_advice_to_restore_each_alone()
    {
        await Save();
        TargetViews.Fault = call => call == "check" ? FakeViews.Problem(504, "not-enough-replicas") : null;

        var failure = await Assert.ThrowsAsync<CommandFailure>(
            () => Restore(new() { Keys = new(["k0001", "k0002"]) }));

        Assert.Equal(3, failure.Code);
        Assert.Contains("one at a time", failure.Message);
        Assert.Empty(Target.Values);
    }

    [Fact]
    public async Task An_overwrite_waits_for_a_running_transaction_before_it_looks_for_images()
    {
        await Save();
        // Only a listing of the keys waits for the transaction, which has then written its image.
        TargetViews.Fault = call =>
        {
            if (call == "keys" && Target.Values.Count == 3000)
                TargetViews.Images["k0007"] = false;
            return null;
        };

        await Assert.ThrowsAsync<CommandFailure>(() => Restore(new(Existing: ExistingKeys.Overwrite)));

        Assert.Contains("A transaction has written the key 'k0007'", Said.ToString());
    }

    [Fact]
    public async Task Named_keys_share_as_few_views_as_the_API_key_allows()
    {
        await Save();
        var opens = 0;
        TargetViews.Fault = call => call == "open" && ++opens == 1 ? FakeViews.Problem(403, "forbidden") : null;

        await Restore(new() { Keys = new(["k0001", "k0002", "k0150", "k2000"]) });

        Assert.Equal(["open", "open", "open", "close 1", "close 2"], TargetViews.Calls);
    }

    [Fact]
    public async Task A_restore_whose_snapshot_is_pruned_under_it_does_not_advise_to_resume()
    {
        var saved = await Save();
        var store = new WatchedStore(Store, Time)
        {
            Before = call =>
            {
                if (Restorer?.Aftermath.Contains("incomplete") == true && call.StartsWith("read"))
                    Catalog.Delete(saved.Id);
            },
        };

        await Assert.ThrowsAsync<InvalidDataException>(() => Restore(store: store));

        Assert.Matches("incomplete, after .* a prune may have removed.* --overwrite", Restorer!.Aftermath);
        Assert.DoesNotContain("--resume", Restorer.Aftermath);
    }
}
