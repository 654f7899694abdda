using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>Each transaction of a group has its own deadline, limits and outcome.</summary>
public sealed class QueuedTransactionTests : ViewStoryTest
{
    private static readonly TransactionRequest PutA = Request(Put("a", "1"));
    private static readonly TransactionRequest PutB = Request(Put("b", "1"));

    [Theory]
    [InlineData("read views", "not applied", "a=0 b=1")]
    [InlineData("image b", "not applied", "a=0 b=1")]
    [InlineData("commit", "unknown", "a=1 b=1")]
    public void A_transaction_is_answered_at_its_own_deadline_and_that_answer_stays_true(
        string slowStep, string answer, string rows)
    {
        Open();
        var crowd = Together(PutA with { Timeout = Patience / 10 }, PutB);

        var group = crowd.Start().Before(slowStep).Stall(Patience / 10);
        Assert.Equal($"{answer} | waits", crowd.Answers);
        group.Finish();

        Assert.Equal(($"{answer} | b=1", rows), (crowd.Answers, LocalRows));
        AssertClean();
    }

    [Fact]
    public void A_key_that_a_rival_holds_delays_the_other_transactions_only_briefly()
    {
        var rival = Other.Transact(Put("a", "rival")).Before("commit");
        var crowd = Together(PutB, PutA);

        var group = crowd.Start().UntilAnswer();
        Assert.Equal(("b=1 | waits", Group.MaxDelay), (crowd.Answers, Ring.Now));
        rival.Finish();
        group.Finish();

        Assert.Equal(("b=1 | a=1", "a=1 b=1"), (crowd.Answers, LocalRows));
        AssertClean();
    }

    [Fact]
    public void So_does_a_key_whose_replicas_are_silent_and_its_late_intent_does_no_harm()
    {
        var crowd = Together(PutA, PutB);

        var group = crowd.Start().Before("lock a").Stall(Group.MaxDelay).Before("lock a");
        Assert.Equal("waits | b=1", crowd.Answers);
        group.Finish();

        Assert.Equal(("a=1 | b=1", "a=1 b=1"), (crowd.Answers, LocalRows));
        AssertClean();
    }

    [Fact]
    public void A_key_without_a_majority_fails_only_its_own_transaction()
    {
        var crowd = Together(PutA, PutB);

        crowd.Start().Fail("lock a").Fail("lock a").Finish();

        Assert.Equal(("not applied | b=1", "a=0 b=1"), (crowd.Answers, LocalRows));
        AssertClean();
    }

    [Fact]
    public void A_key_that_cannot_be_settled_leaves_only_its_own_transaction_in_doubt()
    {
        var crowd = Together(PutA, PutB);

        crowd.Start().Fail("settle a").Finish();

        Assert.Equal(("unknown | b=1", "a=1 b=1"), (crowd.Answers, LocalRows));
        AssertClean();
    }

    [Fact]
    public void A_reader_does_not_fail_by_a_step_that_only_writers_need()
    {
        var crowd = Together(PutA, Request(Get("a")));

        crowd.Start().Fail("read views").Fail("read views").Fail("read views").Finish();

        Assert.Equal("not applied | a=0", crowd.Answers);
    }

    [Fact]
    public void A_stalled_rival_is_aborted_in_time_for_the_earliest_deadline()
    {
        Other.Transact(Put("a", "rival")).Before("commit");
        var add = Request(Add("a", 1));

        Assert.Equal("a=1 | a=2", Together(add, add with { Timeout = 10 * Patience }).Finish());
    }

    [Fact]
    public void The_limit_of_present_values_counts_for_each_transaction_alone()
    {
        var crowd = Together(
            PutA with { MaxResultSize = 1 }, PutB with { MaxResultSize = 1 },
            Request(Get("a"), Get("b")) with { MaxResultSize = 1 });

        Assert.Equal($"a=1 | b=1 | {nameof(ResultsTooLarge)}", crowd.Finish());

        Assert.Equal([3], crowd.Sizes);
    }

    [Theory]
    [InlineData(1, nameof(Unavailable))]
    [InlineData(2, "a=1")]
    public void A_transaction_lacks_memory_only_if_its_own_values_do_not_fit(int units, string answer)
    {
        const int Unit = MemoryBudget.SmallValue + 1;
        Write("a", new string('x', 2 * Unit));
        Write("b", new string('x', Unit));
        Ring.Memory = units * Unit;

        Assert.Equal($"{answer} | b=1", Together(PutA, PutB).Finish());

        AssertClean();
    }
}
