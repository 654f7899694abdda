using KvMessages;
using KvNode.Ballots;

namespace KvNode.Tests.Transactions;

/// <summary>One transaction without rivals: its results, its cost and its failures.</summary>
public sealed class TransactionTests : ViewStoryTest
{
    [Fact]
    public void Each_operation_has_its_result()
    {
        var tag = TagOf("b");
        var expiry = Ring.ExpiryTime + 500;

        var results = ReplyOf<Committed>(
            Begin(Get("b"), Get("absent"), Delete("a"), Put("c", "1") with { TimeToLive = 500 })).Results;

        Assert.Equal(tag, results[0]!.Tag);
        Assert.Null(results[1]);
        Assert.True(results[2]!.IsTombstone);
        Assert.Equal(TagOf("c"), results[3]!.Tag);
        Assert.Equal(expiry, Ring.Row(Key.Of("c"))!.ExpiresAt);
        Assert.Equal("b=0 c=1", LocalRows);
        AssertClean();
    }

    [Fact]
    public void Once_its_slot_is_open_writing_two_keys_takes_six_ballots_and_three_reads()
    {
        PutBoth("1").Finish();
        var second = PutBoth("2");

        second.Finish();

        Assert.Equal(
            "lock a, lock b, read views, read a, read b, prepare slot, prepare a, prepare b, commit, settle a, "
                + "settle b, open slot",
            string.Join(", ", second.Taken));
    }

    [Fact]
    public void A_condition_that_is_false_from_the_start_costs_one_read_and_raises_nothing()
    {
        Ring.UsesTransactions = false;
        var refused = Begin(Put("b", "1"), Check("a", "other"));

        Assert.Equal("refused by 1", refused.Finish());

        Assert.Equal(["read a"], refused.Taken);
        Assert.False(Ring.UsesTransactions);
    }

    [Theory]
    [InlineData("0", "0", "lock a", "a=1")]
    [InlineData("0", "stale", "read a", "a=1")]
    [InlineData("newer", "newer", "read a", "refused by 0")]
    [InlineData("newer", "0", "lock a", "refused by 0")]
    public void A_written_key_is_read_first_only_if_the_local_copy_fails_its_condition(
        string value, string copy, string firstStep, string reply)
    {
        PutBoth(value).Finish();
        Ring.CopyOf = key => new LocalCopy(Entry.Put(key, TagOf("a"), Texts.Bytes(copy)), IsInStep: true);
        var change = Begin(Change("a", from: "0", to: "1"));

        Assert.Equal((reply, firstStep), (change.Finish(), change.Taken[0]));
        AssertClean();
    }

    [Fact]
    public void A_write_raises_the_level_or_is_told_why_that_cannot_be_done()
    {
        Ring.UsesTransactions = false;
        Ring.LevelRefusal = new Unavailable("the ring has no identity", TimeSpan.Zero);
        Assert.Same(Ring.LevelRefusal, ReplyOf<Unavailable>(PutBoth("1")));
        AssertClean();

        Ring.LevelRefusal = null;

        Assert.Equal(("a=1 b=1", true), (PutBoth("1").Finish(), Ring.UsesTransactions));
    }

    [Theory]
    [InlineData(1, nameof(ResultsTooLarge), "a=0 b=0")]
    [InlineData(2, "a=1 b=0", "a=1 b=0")]
    public void Present_values_beyond_the_limit_refuse_it(long limit, string reply, string rows)
    {
        var request = new TransactionRequest([Put("a", "1"), Get("b")], default, Patience) { MaxResultSize = limit };

        Assert.Equal((reply, rows), (Coordinator.Send(request).Finish(), LocalRows));
        AssertClean();
    }

    [Fact]
    public void Values_for_which_the_node_has_no_memory_refuse_it()
    {
        Write("a", new string('x', MemoryBudget.SmallValue + 1));
        Ring.Memory = MemoryBudget.SmallValue;

        Assert.Equal(nameof(Unavailable), PutBoth("1").Finish());

        Assert.Equal("b=0", Read("b").Finish());
        AssertClean();
    }

    [Theory]
    [InlineData("read a", "reading the keys")]
    [InlineData("read slot", "opening a record for the outcome")]
    [InlineData("open slot", "opening a record for the outcome")]
    [InlineData("lock b", "locking the keys")]
    [InlineData("read views", "verifying the keys")]
    [InlineData("read b", "verifying the keys")]
    [InlineData("image a", "keeping the present values for a snapshot")]
    [InlineData("commit", "committing")]
    public void A_failure_up_to_the_commit_is_not_applied_and_leaves_nothing_behind(string step, string doing)
    {
        Open();
        var tags = (TagOf("a"), TagOf("b"));

        var failure = ReplyOf<NotEnoughReplicas>(Begin(Change("a", from: "0", to: "1"), Put("b", "1")).Fail(step));

        Assert.Equal((false, $"{doing}: {Procedure.Fault}"), (failure.OutcomeUnknown, failure.Detail));
        Assert.Equal(("a=0 b=0", tags), (LocalRows, (TagOf("a"), TagOf("b"))));
        AssertClean();
    }

    [Fact]
    public void An_intent_with_an_unknown_outcome_is_not_applied_either()
    {
        Assert.Equal("not applied", PutBoth("1").LeaveUnknown("lock b", isApplied: true).Finish());

        AssertClean();
    }

    [Theory]
    [InlineData("open slot", false)]
    [InlineData("open slot", true)]
    [InlineData("image a", false)]
    [InlineData("image a", true)]
    public void Opening_the_slot_and_keeping_an_image_are_repeated_after_an_unknown_outcome(string step, bool isApplied)
    {
        var view = Open();

        Assert.Equal("a=1 b=1", PutBoth("1").LeaveUnknown(step, isApplied).Finish());

        Assert.Equal("a=0 b=0", Page(view).Finish());
    }

    [Fact]
    public void A_transaction_whose_time_has_passed_does_not_commit()
    {
        var both = PutBoth("1").Before("read b");

        Ring.Now += Patience;

        Assert.Equal("not applied", both.Finish());
        Assert.Equal("a=0 b=0", LocalRows);
        AssertClean();
    }

    [Fact]
    public void A_node_whose_slots_are_all_busy_says_so()
    {
        for (var slot = 0; slot < HiddenKeys.SlotsPerNode; slot++)
            Begin(Put($"k{slot}", "1")).Before("commit");

        var failure = ReplyOf<NotEnoughReplicas>(PutBoth("1"));

        Assert.False(failure.OutcomeUnknown);
        Assert.Contains("busy with 64 other transactions", failure.Detail);
    }
}
