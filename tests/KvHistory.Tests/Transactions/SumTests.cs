using KvHistory.Counters;
using static KvHistory.Tests.Transactions.Calls;
using static KvHistory.Transactions.KeyPart;

namespace KvHistory.Tests.Transactions;

/// <summary>Every history begins with m = 10 under tag 1, n = 20 under tag 2, and t = text under tag 3.</summary>
public sealed class SumTests
{
    private const string Largest = "9223372036854775807";

    private static readonly RecordedCall First = Applied(0, Put("m", "10", 1), Put("n", "20", 2), Put("t", "text", 3));
    private static readonly RecordedCall Moved = Applied(10, Add("m", -4, "6", 4), Add("n", 4, "24", 5));
    private static readonly RecordedCall Open = Unknown(10, Add("m", -4), Add("n", 4));
    private static readonly RecordedCall Interim = Applied(10, Add("m", 1, "11"));
    private static readonly RecordedCall Brief = Applied(10, Put("m", "10", 4) with { ExpiresAt = 500 });
    private static readonly KeyPart Overdraft = Add("m", -11) with { Min = 0 };
    private static readonly ClockReadings Late = new(600, 700);

    private static readonly Dictionary<string, RecordedCall[]> Wrong = new()
    {
        ["lost"] = [Moved, Applied(20, Add("m", 1, "11", 6))],
        ["lost in its group"] = [Interim, Applied(10, Add("m", 2, "12", 4))],
        ["doubled"] = [Applied(10, Add("m", 1, "12", 4))],
        ["unknown, and doubled"] = [Open, Applied(20, Get("m", "2", 6), Get("n", "28", 7))],
        ["unknown, and applied to one key"] = [Open, Applied(20, Get("m", "6", 4), Get("n", "20", 2))],
        ["not applied, but counted"] = [Refused(10, Add("m", 1)), Applied(20, Get("m", "11", 4))],
        ["below its bound"] = [Applied(10, Overdraft with { Value = "-1", Tag = 4 })],
        ["above its bound"] = [Applied(10, Add("n", 1, "21", 4) with { Max = 20 })],
        ["unknown, and below its bound"] = [Unknown(10, Overdraft), Applied(20, Get("m", "-1", 4))],
        ["refused, but the other add counted"] =
            [Refused(10, Overdraft.NotAdded("10"), Add("n", 11)), Applied(20, Get("n", "31", 4))],
        ["refused at the edge"] = [Refused(10, Overdraft.NotAdded("10") with { Min = -1 })],
        ["refused for an old sum"] = [Moved, Refused(20, Overdraft.NotAdded("10"))],
        ["refused for a sum that was never committed"] =
            [Refused(10, Add("m", -4)), Refused(10, Overdraft.NotAdded("6"))],
        ["a number taken for none"] = [Refused(10, Add("m", 1).NotAdded())],
        ["an absent key taken for no number"] = [Refused(10, Add("k", 1).NotAdded())],
        ["added to a text"] = [Applied(10, Add("t", 1, "1", 4))],
        ["unknown, and overflowed"] =
        [
            Applied(10, Put("m", Largest, 4)), Unknown(20, Add("m", 1), Put("t", "seen")),
            Applied(30, Get("t", "seen", 6)),
        ],
        ["two sums with one tag"] = [Applied(10, Add("m", 1, "11", 4)), Applied(10, Add("m", 2, "13", 4))],
        ["read of a sum without a tag"] = [Interim, Applied(20, Get("m", "11", 4))],
        ["412 with the tag of such a sum"] =
            [Interim, Refused(10, Delete("m").If(1).Failing(4)), Applied(20, Put("m", "0", 5))],
        ["outlives the expiry"] =
            [Brief, Applied(20, Add("m", 1, "11", 5)), Applied(30, Get("m", "11", 5)) with { Clocks = Late }],
        ["added to an expired value"] = [Brief, Applied(20, Add("m", 1, "11", 5)) with { Clocks = Late }],
    };

    private static readonly Dictionary<string, RecordedCall[]> Right = new()
    {
        ["a transfer"] = [Moved, Applied(20, Get("m", "6", 4), Get("n", "24", 5))],
        ["unknown, and applied"] = [Open, Applied(20, Add("m", 1, "7", 6), Get("n", "24", 5))],
        ["unknown, and not applied"] = [Open, Applied(20, Add("m", 1, "11", 6), Get("n", "20", 2))],
        ["up to its bound"] = [Applied(10, Add("m", -10, "0", 4) with { Min = 0 })],
        ["back towards a bound"] = [Applied(10, Add("m", 1, "11", 4) with { Min = 15 })],
        ["refused at a bound"] = [Refused(10, Overdraft.NotAdded("10"), Add("n", 11))],
        ["refused at an absent key"] = [Refused(10, Overdraft.NotAdded("0") with { Key = "k" })],
        ["refused at an unknown sum"] = [Open, Refused(20, Overdraft.NotAdded("6"))],
        ["refused for a text"] = [Refused(10, Add("t", 1).NotAdded())],
        ["refused for an overflow"] = [Applied(10, Put("m", Largest, 4)), Refused(20, Add("m", 1).NotAdded())],
        ["a group"] =
        [
            Applied(10, Get("m", "13", 4)), Applied(10, Add("m", 2, "13", 4)), Interim,
            Refused(10, Add("m", -12).NotAdded("11") with { Min = 0 }),
        ],
        ["a group whose last member has no answer"] =
            [Interim, Unknown(10, Add("m", 2)), Applied(20, Get("m", "13", 4))],
        ["a group whose last member replaces the sum"] =
            [Interim, Applied(10, Put("m", "7", 4) with { IfValue = "11" }), Applied(20, Get("m", "7", 4))],
        ["from nothing after the expiry"] = [Brief, Applied(20, Add("m", 1, "1", 5)) with { Clocks = Late }],
    };

    public static TheoryData<string> Anomalies => [.. Wrong.Keys];

    public static TheoryData<string> Oddities => [.. Right.Keys];

    [Theory]
    [MemberData(nameof(Anomalies))]
    public void A_wrong_sum_is_an_objection(string name) =>
        Assert.Contains("no order explains", Assert.Single(TransactionChecker.Objections([First, .. Wrong[name]])));

    [Theory]
    [MemberData(nameof(Oddities))]
    public void A_right_sum_passes_both_checkers(string name)
    {
        Assert.Empty(TransactionChecker.Objections([First, .. Right[name]]));
        Assert.Empty(OfEachKey(Right[name]));
    }

    [Theory]
    [InlineData(500L, true)]
    [InlineData(900L, false)]
    [InlineData(null, false)]
    public void A_sum_names_the_expiry_that_its_counter_had(long? named, bool isRight)
    {
        var add = Add("m", 1, "11", 5) with { ExpiresAt = 900, SumExpiresAt = named };

        Assert.Equal(isRight, OfEachKey([Brief, Applied(20, add)]).Count == 0);
    }

    [Fact]
    public void The_checker_of_counters_lets_nobody_read_a_sum_without_a_tag() =>
        Assert.Single(OfEachKey(Wrong["read of a sum without a tag"]));

    [Fact]
    public void A_409_is_that_of_one_add_only() =>
        Assert.Empty(OfEachKey([Refused(10, Overdraft.NotAdded("10"), Add("n", 11)) with { Status = 409 }]));

    [Fact]
    public void A_few_steps_find_the_ten_of_forty_unknown_transfers_that_have_applied()
    {
        var open = Enumerable.Range(0, 40).Select(bit => Unknown(10, Add("m", -1L << bit), Add("n", 1L << bit)));
        var moved = Enumerable.Range(0, 10).Sum(turn => 1L << (4 * turn));
        var audit = Applied(20, Get("m", Text(10 - moved), 4), Get("n", Text(20 + moved), 5));

        Assert.Empty(TransactionChecker.Objections([First, .. open, audit], maxSteps: 100));
    }

    [Theory]
    [InlineData("m", 0)]
    [InlineData("n", 1)]
    public void A_loss_excuses_only_the_counters_that_had_adds_before_it(string key, int objections)
    {
        RecordedCall[] calls = [First, Applied(10, Add("m", 1, "11", 4)), Applied(30, Add(key, 1, "99", 6))];

        var eras = CallEras.Of(calls, [new Setback(At: 20, _ => true)]);

        Assert.Equal(objections, eras.Sum(era => TransactionChecker.Objections(era).Count));
    }

    private static string Text(long number) => number.ToString(System.Globalization.CultureInfo.InvariantCulture);

    private static IReadOnlyList<string> OfEachKey(RecordedCall[] calls) =>
        CounterChecker.Objections(calls.Prepend(First).SelectMany(call => CallProjections.OperationsOf(call, 3)));
}
