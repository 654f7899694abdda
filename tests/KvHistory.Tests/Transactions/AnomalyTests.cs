using static KvHistory.Tests.Transactions.Calls;
using static KvHistory.Transactions.KeyPart;

namespace KvHistory.Tests.Transactions;

/// <summary>Every history begins with a = a1 under tag 1, and b = b1 under tag 2.</summary>
public sealed class AnomalyTests
{
    private static readonly RecordedCall First = Applied(0, Put("a", "a1", 1), Put("b", "b1", 2));
    private static readonly RecordedCall Second = Applied(20, Put("a", "a2", 3), Put("b", "b2", 4));
    private static readonly RecordedCall Open = Unknown(20, Put("a", "a2"), Put("b", "b2"));
    private static readonly RecordedCall Rename = Unknown(20, Delete("a"), Put("c", "c1"));
    private static readonly RecordedCall Brief = Applied(20, Put("a", "a2", 3) with { ExpiresAt = 500 });
    private static readonly KeyPart A1 = Get("a", "a1", 1);
    private static readonly KeyPart B1 = Get("b", "b1", 2);
    private static readonly KeyPart A2 = Get("a", "a2", 3);
    private static readonly KeyPart B2 = Get("b", "b2", 4);

    private static readonly Dictionary<string, RecordedCall[]> Wrong = new()
    {
        ["half a transaction"] = [Second, Applied(21, A2, B1)],
        ["half of an unknown one"] = [Open, Applied(30, A2).Alone(), Applied(40, B1).Alone()],
        ["half a rename"] = [Rename, Applied(30, Get("a")), Applied(40, Get("c"))],
        ["write skew"] = [Applied(10, A1, Put("b", "b2", 4)), Applied(10, B1, Put("a", "a2", 3))],
        ["lost update"] = [Applied(10, Put("a", "a2", 3).If(1)), Applied(10, Put("a", "a3", 4).If(1))],
        ["another value"] = [Second, Applied(30, Put("a", "a3", 5) with { IfValue = "a1" })],
        ["stale read"] = [Second, Applied(30, A1)],
        ["read from the future"] = [Open, Applied(10, A2)],
        ["falling tag"] = [Applied(10, Put("b", "b2", 1))],
        ["tag changed without a write"] = [Applied(10, Get("a", "a1", 7))],
        ["applied twice"] = [Open, Applied(30, A2), Applied(40, Delete("a", 5)), Applied(50, Get("a", "a2", 6))],
        ["deleted twice"] = [Rename, Applied(30, Get("a")), Applied(40, Put("a", "a2", 3)), Applied(50, Get("a"))],
        ["counted twice"] = [Unknown(10, Add("n", 1)).Alone(), Applied(20, Get("n", "2", 3))],
        ["opposite orders"] =
            [Applied(10, Put("a", "a2", 3), Put("b", "b2", 6)), Applied(10, Put("a", "a3", 5), Put("b", "b3", 4))],
        ["refused, but applied"] = [Refused(10, Put("a", "a2")), Applied(20, A2)],
        ["refused for no reason"] = [Refused(10, Delete("a").If(1).Failing(1))],
        ["refused for an old tag"] = [Second, Refused(30, Delete("a").IfAbsent().Failing(1))],
        ["unknown, against its condition"] = [Unknown(10, Put("a", "a2"), Get("b").IfAbsent()), Applied(20, A2)],
        ["two writers told one tag"] = [Applied(10, Put("a", "a2", 3)), Applied(10, Put("a", "a3", 3))],
        ["read of an attempt that was repeated"] = [Applied(20, Put("a", "a2", 5)), Applied(20, A2)],
        ["refused for an attempt that was repeated"] =
            [Applied(20, Put("a", "a2", 5)), Refused(20, Delete("a").If(1).Failing(3))],
        ["one key read before a plain write, and one after the next"] =
        [
            Applied(20, Put("a", "a2", 3)).Alone(), Applied(30, Put("b", "b2", 4)).Alone(),
            Applied(10, A1, Put("b", "b3", 5)) with { End = 50 },
        ],
        ["expired early"] = [Brief, Applied(30, Get("a")) with { Clocks = new ClockReadings(400, 499) }],
        ["expired late"] = [Brief, Applied(30, A2) with { Clocks = new ClockReadings(500, 600) }],
        ["stale listing"] = [Second, Listing(30, A2, B1)],
        ["listed, but not applied"] = [Refused(20, Put("a", "a2")), Listing(10, A2)],
        ["listed, and then undone"] = [Open, Listing(10, A2, B1), Applied(200, B1)],
        ["torn snapshot"] = [Second, Snapshot(19, A2, B1)],
        ["snapshot with the plain write that a transaction has replaced"] =
        [
            Applied(18, Put("a", "a2", 3)).Alone(), Applied(18, Put("a", "a3", 5), Put("b", "b2", 4)),
            Snapshot(19, A2, B2),
        ],
        ["snapshot of half a rename"] = [Rename, Snapshot(30, Get("a"), Get("c"))],
        ["stale snapshot"] = [Second, Snapshot(30, A1, B1)],
        ["snapshot without a key whose expiry was extended"] =
        [
            Brief, Applied(40, Put("a", "a3", 5)) with { Clocks = new ClockReadings(400, 499) },
            Snapshot(30, Get("a"), B1) with { Clocks = new ClockReadings(400, 600) },
        ],
        ["snapshot without what was read"] =
            [Applied(10, Put("a", "a2", 3)), Applied(10, A2, Put("b", "b2", 4)), Snapshot(10, A1, B2)],
        ["snapshot with what built on a later transaction"] =
            [Second, Applied(30, Put("a", "a3", 5).If(3)).Alone(), Snapshot(10, Get("a", "a3", 5), B1)],
        ["snapshot with a sum of a later transaction"] =
        [
            Applied(20, Put("n", "10", 3), Put("b", "b2", 4)), Applied(30, Add("n", 1, "11", 5)).Alone(),
            Snapshot(10, Get("n", "11", 5), B1),
        ],
    };

    private static readonly Dictionary<string, RecordedCall[]> Right = new()
    {
        ["either side of a transaction"] = [Second, Applied(21, A2, B2), Applied(22, A1, B1)],
        ["unknown, and never applied"] = [Open, Applied(100, A1, B1)],
        ["unknown, and applied late"] = [Open, Applied(100, A1, B1), Applied(200, A2, B2)],
        ["unknown, and seen only by its deletion"] =
            [Rename, Applied(30, Put("c", "c2", 5)).Alone(), Applied(40, Get("a"), Get("c", "c2", 5))],
        ["unknown, and seen only by its tag"] = [Open, Refused(30, Delete("a").If(1).Failing(3))],
        ["unknown, and needed only by another"] =
            [Unknown(10, Delete("a").If(1), Get("c").If(7)), Unknown(10, Put("c", "c1")), Applied(20, Get("a"))],
        ["two unknown increments"] =
            [Unknown(10, Add("n", 1)).Alone(), Unknown(10, Add("n", 2)).Alone(), Applied(20, Get("n", "3", 9))],
        ["as if just before a newer write"] =
            [Second, Applied(10, Put("a", "a3", 5)).Alone() with { End = 21 }, Applied(50, Get("a", "a3", 5), B2)],
        ["values that repeat"] =
            [Applied(10, Put("a", "a2")), Unknown(20, Put("a", "a1")), Applied(30, Get("a", "a1", 8))],
        ["a check that shows only the tag"] = [Applied(10, Get("a", tag: 1).If(1), Get("c").IfAbsent())],
        ["clocks that differ"] =
        [
            Brief, Applied(30, Get("a")) with { Clocks = new ClockReadings(400, 500) },
            Applied(40, A2) with { Clocks = new ClockReadings(499, 600) },
        ],
        ["listing of half a transaction"] = [Second, Listing(10, A1, B2)],
        ["listing of an attempt"] = [Refused(20, Put("a", "a2").If(1)).Alone(), Listing(10, A2), Applied(200, A1)],
        ["snapshot before a transaction"] = [Second, Snapshot(10, A1, B1)],
        ["snapshot without a key that expired before it was written again"] =
        [
            Brief, Applied(40, Put("a", "a3", 5)) with { Clocks = new ClockReadings(400, 500) },
            Snapshot(30, Get("a"), B1) with { Clocks = new ClockReadings(400, 600) },
        ],
        ["snapshot with later single writes"] =
        [
            Applied(20, Put("a", "a2", 3).If(1)).Alone(), Applied(30, Delete("b", 4)).Alone(),
            Snapshot(10, A2, Get("b")),
        ],
    };

    public static TheoryData<string> Anomalies => [.. Wrong.Keys];

    public static TheoryData<string> Oddities => [.. Right.Keys];

    [Theory]
    [MemberData(nameof(Anomalies))]
    public void An_anomaly_is_an_objection(string name) =>
        Assert.DoesNotContain("gave up", Assert.Single(Objections(Wrong[name])));

    [Theory]
    [MemberData(nameof(Oddities))]
    public void What_is_promised_no_better_passes(string name) => Assert.Empty(Objections(Right[name]));

    [Fact]
    public void An_objection_names_the_calls()
    {
        var calls = Wrong["stale read"];

        var objection = Assert.Single(Objections(calls));

        Assert.All(calls.Append(First), call => Assert.Contains($"{call}", objection));
    }

    [Fact]
    public void To_give_up_is_an_objection() =>
        Assert.Contains("gave up", Assert.Single(TransactionChecker.Objections([First, Second], maxSteps: 1)));

    [Theory]
    [InlineData(null, true)]
    [InlineData(22L, true)]
    [InlineData(30L, false)]
    public void Only_a_loss_or_a_backup_in_its_midst_may_tear_a_transaction(long? backup, bool mayTear)
    {
        var setback = new Setback(At: 40, _ => true) { BackTo = backup };

        var eras = CallEras.Of([First, Second, Applied(50, A2, B1)], [setback]);

        Assert.Equal(mayTear, eras.All(era => TransactionChecker.Objections(era).Count == 0));
    }

    private static IReadOnlyList<string> Objections(RecordedCall[] calls) =>
        TransactionChecker.Objections([First, .. calls]);
}
