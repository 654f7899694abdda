using KvHistory.Counters;

namespace KvHistory.Tests.Counters;

/// <summary>Operations at the same moment are concurrent.</summary>
public sealed class CounterTests
{
    [Fact]
    public void An_acknowledged_increment_is_neither_lost_nor_doubled()
    {
        Right(Add(1, by: 1, sum: 1, tag: 1), Add(2, by: -4, sum: -3, tag: 2), Get(3, "-3", tag: 2));
        Wrong(Add(1, by: 1, sum: 1, tag: 1), Add(1, by: 4, sum: 4, tag: 2));
        Wrong(Add(1, by: 1, sum: 1, tag: 1), Add(2, by: 4, sum: 9, tag: 2));
        Wrong(Add(1, by: 1, sum: 1, tag: 1), Get(2, null, tag: null));
    }

    [Fact]
    public void Only_concurrent_increments_may_swap()
    {
        Right(Add(1, by: 1, sum: 3, tag: 2), Add(1, by: 2, sum: 2, tag: 1));
        Wrong(Add(1, by: 1, sum: 3, tag: 2), Add(2, by: 2, sum: 2, tag: 1));
    }

    [Fact]
    public void An_unknown_increment_applies_at_most_once_and_not_before_its_start()
    {
        Right(Unknown(1, by: 1), Get(2, null, tag: null), Add(3, by: 4, sum: 4, tag: 1), Get(4, "5", tag: 2));
        Wrong(Unknown(1, by: 1), Get(2, "2", tag: 1));
        Wrong(Unknown(1, by: 1), Get(2, "1", tag: 1), Put(3, "10", tag: 2), Get(4, "11", tag: 3));
        Wrong(Unknown(1, by: 1), Get(2, "1", tag: 1), Add(3, by: 4, sum: 4, tag: 2));
        Wrong(Get(1, "1", tag: 1), Unknown(2, by: 1));
    }

    [Fact]
    public void A_sum_tells_which_of_many_unknown_increments_it_contains()
    {
        var unknown = Enumerable.Range(1, 50).Select(bit => Unknown(1, by: 1L << bit)).ToList();

        Right([.. unknown, Get(2, "123456789012", tag: 1)]);
        Wrong([.. unknown, Get(2, "123456789012", tag: 1), Get(3, "123456789016", tag: 2)]);
    }

    [Fact]
    public void An_increment_that_was_not_applied_never_shows() =>
        Wrong(Refused(1, by: 1, status: 504), Add(2, by: 2, sum: 3, tag: 1));

    [Fact]
    public void Only_the_last_sum_of_an_entry_has_a_tag_and_can_be_read()
    {
        Right(Add(1, by: 1, sum: 1, tag: null), Add(1, by: 2, sum: 3, tag: 1));
        Right(Add(1, by: 1, sum: 1, tag: null), Unknown(1, by: 2), Get(2, "3", tag: 1));
        Wrong(Add(1, by: 1, sum: 1, tag: 1), Add(1, by: 2, sum: 3, tag: 1));
        Wrong(Add(1, by: 1, sum: 1, tag: null), Unknown(1, by: 2), Get(2, "1", tag: 1));
        Wrong(Add(1, by: 1, sum: 1, tag: null), Put(2, "7", tag: 2));
        Wrong(Add(1, by: 1, sum: 1, tag: 1), Get(2, "1", tag: 2));
    }

    [Fact]
    public void A_time_to_live_counts_only_when_the_counter_is_created()
    {
        var first = Add(1, by: 1, sum: 1, tag: 1) with { Increment = new Increment(1, 100, 5), ExpiresAt = 103 };
        var second = Add(2, by: 2, sum: 3, tag: 2) with { Increment = new Increment(2, 200) };

        Right(first, second with { ExpiresAt = 103 });
        Wrong(first, second with { ExpiresAt = 200 });
        Wrong(first, second);
        Wrong(first with { ExpiresAt = 106 });
    }

    [Fact]
    public void A_counter_starts_over_when_it_has_expired_and_no_sooner()
    {
        var put = Put(1, "10", tag: 1) with { ExpiresAt = 100 };

        Right(put, Add(2, by: 1, sum: 1, tag: 2) with { Clocks = new ClockReadings(99, 100) });
        Wrong(put, Add(2, by: 1, sum: 1, tag: 2) with { Clocks = new ClockReadings(98, 99) });
        Wrong(put, Add(2, by: 1, sum: 11, tag: 2) with { Clocks = new ClockReadings(100, 101), ExpiresAt = 100 });
    }

    [Fact]
    public void A_409_needs_text_or_an_overflow()
    {
        var most = Put(1, $"{long.MaxValue}", tag: 1);

        Right(Put(1, "text", tag: 1), Refused(2, by: 1, status: 409));
        Right(most, Refused(2, by: 1, status: 409));
        Wrong(most, Refused(2, by: -1, status: 409));
        Wrong(most, Add(2, by: 1, sum: long.MinValue, tag: 2));
        Wrong(Put(1, "text", tag: 1), Add(2, by: 1, sum: 1, tag: 2));
        Wrong(Refused(1, by: 1, status: 409));
    }

    [Fact]
    public void A_condition_sees_increments()
    {
        var swap = Put(3, "20", tag: 5) with { Condition = Precondition.Match(1) };
        var refusal = swap with { Outcome = Outcome.Refused, Status = 412, Version = 2 };

        Right(Put(1, "10", tag: 1), Unknown(2, by: 1), swap);
        Right(Put(1, "10", tag: 1), Unknown(2, by: 1), refusal, Get(4, "11", tag: 2));
        Wrong(Put(1, "10", tag: 1), Unknown(2, by: 1), refusal, Get(4, "10", tag: 1));
        Wrong(Put(1, "10", tag: 1), Add(2, by: 1, sum: 11, tag: 2), swap);
        Wrong(Put(1, "10", tag: 1), refusal);
    }

    [Fact]
    public void An_unknown_deletion_explains_one_new_start()
    {
        Operation[] once = [Put(1, "10", tag: 1), Ops.Delete(2, 2, Outcome.Unknown), Add(3, by: 1, sum: 1, tag: 2)];

        Right(once);
        Wrong([.. once, Add(4, by: 2, sum: 2, tag: 3)]);
    }

    [Fact]
    public void No_sum_passes_its_bound_and_a_refusal_names_a_value_from_which_it_would()
    {
        var take = new Increment(-2) { Min = 0 };
        Operation Stopped(string at) => Refused(2, by: -2, status: 409) with { Increment = take, Value = at };

        Right(Put(1, "2", 1), Add(2, by: -2, sum: 0, tag: 2) with { Increment = take });
        Wrong(Put(1, "1", 1), Add(2, by: -2, sum: -1, tag: 2) with { Increment = take });
        Right(Stopped(at: "0"));
        Right(Put(1, "1", 1), Stopped(at: "1"));
        Right(Put(0, "5", 1), Unknown(1, by: -4), Stopped(at: "1"));
        Wrong(Put(1, "2", 1), Stopped(at: "2"));
        Wrong(Put(1, "2", 1), Stopped(at: "1"));
    }

    [Fact]
    public void An_expiry_change_needs_a_value_keeps_it_and_sets_its_expiry()
    {
        var change = Put(2, "", 2) with
        {
            Kind = OperationKind.Expire,
            Value = null,
            Condition = Precondition.Present,
            NewExpiry = new(At: 50),
            ExpiresAt = 50,
        };
        var put = Put(1, "8", 1);
        var read = Get(3, "8", 2) with { ExpiresAt = 50 };

        Right(put, change, read);
        Right(put, change with { Outcome = Outcome.Unknown, Version = null, ExpiresAt = null }, read);
        Right(Unknown(0, by: 2), Unknown(1, by: 4), change, read with { Value = "6" });
        Wrong(change);
        Wrong(put with { ExpiresAt = 10 }, change with { Clocks = new(20, 20) });
        Wrong(put, change with { ExpiresAt = null });
        Wrong(put, change, read with { Value = "9" });
        Wrong(put, change, read with { ExpiresAt = null });
    }

    [Fact]
    public void Giving_up_is_an_objection() => Assert.Contains(
        "in 0 steps", Assert.Single(CounterChecker.Objections([Add(1, by: 1, sum: 1, tag: 1)], maxSteps: 0)));

    private static void Right(params Operation[] history) => Assert.Empty(CounterChecker.Objections(history));

    private static void Wrong(params Operation[] history) =>
        Assert.Contains("no order explains", Assert.Single(CounterChecker.Objections(history)));

    private static Operation Put(long at, string value, ulong? tag) => Ops.Put(value, at, at) with { Version = tag };

    private static Operation Get(long at, string? value, ulong? tag) => Ops.Get(value, at, at) with { Version = tag };

    private static Operation Add(long at, long by, long sum, ulong? tag) =>
        Put(at, $"{sum}", tag) with { Kind = OperationKind.Add, Increment = new Increment(by) };

    private static Operation Unknown(long at, long by) =>
        Add(at, by, sum: 0, tag: null) with { Value = null, Outcome = Outcome.Unknown };

    private static Operation Refused(long at, long by, int status) =>
        Unknown(at, by) with { Outcome = Outcome.Refused, Status = status };
}
