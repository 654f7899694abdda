using System.Text;
using FsCheck;
using FsCheck.Fluent;
using KvHistory.Files;

namespace KvHistory.Tests.Files;

public sealed class HistoryFileTests
{
    private const string Sample = """
        kv-history 2
        seed -42
        option "faults" "all"
        option "hours" "1"
        op 0 12000 c1 n2 put "k" "v" 2/3 acknowledged 000000000000002a 201
        op 100 200 c2 n0 get "k" - 1/3 acknowledged - 404
        fault 150 "node 2 crashes"
        op 300 400 c1 n0 delete "k" - 2/3 unknown - -
        op 420 430 c1 n0 put "b" "v" 2/3 unknown - - expires 1767225600100 slack 12
        op 440 450 c2 n0 get "b" - 2/3 acknowledged - - clocks 1767225600140 1767225600150
        range 500 600 c1 n0 cluster "a" - 7 complete 1 2 2 "b" "v" 000000000000002a - "k" "" 000000000000002b 99
        range 500 600 c1 n0 own "a" "b" - broken 1 2 0
        event 500 "healed"

        """;

    private static readonly Gen<string> Texts = Gen.OneOf(
        Gen.Elements("", " ", "k 1", "\"", "\\", "\\u0041", "a\nb", "\u00e9", "\ud83d\ude00", "\ud800", "-"),
        Gen.Choose(0, 0xffff).Select(unit => (char)unit).ArrayOf().Select(units => new string(units)));

    private static readonly Gen<long> Times = Gen.Choose(0, int.MaxValue).Select(time => time * 1_000L);

    private static readonly Gen<HistoryEntry> Operations =
        from start in Times
        from end in Times
        from client in Gen.Choose(0, 99)
        from node in Gen.Choose(0, 99)
        from kind in Gen.Elements(Enum.GetValues<OperationKind>())
        from outcome in Gen.Elements(Enum.GetValues<Outcome>())
        from key in Texts
        from value in Texts.OrNull()
        from version in Gen.Elements<ulong?>(null, 0, 42, ulong.MaxValue)
        from status in Gen.Elements<int?>(null, 201, 504)
        from expiresAt in Gen.Elements<long?>(null, 0, 1_767_225_600_100)
        from clocks in Gen.Elements<ClockReadings?>(null, new ClockReadings(-1, 2))
        from condition in Gen.Elements(null, Precondition.Absent, Precondition.Present, Precondition.Match(42))
        from increment in Gen.Elements<Increment?>(null, new Increment(-3), new Increment(1, 1_767_225_600_100, 12))
        select (HistoryEntry)new Operation
        {
            Client = client,
            Node = node,
            Kind = kind,
            Key = key,
            Value = value,
            Condition = condition,
            Increment = increment,
            Ack = node,
            From = client,
            Outcome = outcome,
            Start = start,
            End = end,
            Version = version,
            Status = status,
            ExpiresAt = expiresAt,
            ExpirySlack = expiresAt ?? 0,
            Clocks = clocks,
        };

    private static readonly Gen<HistoryEntry> Notices =
        from since in Times
        from at in Times
        from kind in Gen.Elements(Enum.GetValues<NoticeKind>())
        from key in Texts
        from item in Gen.Elements(null, new RangeItem(key, "v", 42), new RangeItem(key, "", 43, 99))
        select (HistoryEntry)new WatchNotice
        {
            Client = 1,
            Node = 2,
            Kind = kind,
            Key = key,
            Since = since,
            At = at,
            Clocks = new ClockReadings(3, 4),
            Item = item,
        };

    private static readonly Gen<HistoryEntry> Entries = Gen.OneOf(
        Operations,
        Notices,
        from at in Times from what in Texts select (HistoryEntry)new Fault(at, what),
        from at in Times from what in Texts select (HistoryEntry)new Event(at, what));

    [Fact]
    public void Every_history_comes_back() => Prop.ForAll(Entries.ListOf().ToArbitrary(), entries =>
    {
        var bytes = Write(HistoryOf(entries));
        var read = HistoryFile.Read(new MemoryStream(bytes));
        return read.Entries.SequenceEqual(entries) && bytes.SequenceEqual(Write(read));
    }).Holds();

    [Fact]
    public void A_file_is_a_line_for_each_entry_in_ASCII() => Prop.ForAll(Entries.ListOf().ToArbitrary(), entries =>
    {
        var bytes = Write(HistoryOf(entries));
        return bytes.Count(unit => unit == '\n') == 2 + entries.Count
            && bytes.All(unit => unit is (byte)'\n' or >= (byte)' ' and <= (byte)'~');
    }).Holds();

    [Fact]
    public void The_format_stays_as_it_is()
    {
        var history = Read(Sample);
        Assert.Equal((-42, "1", "all"), (history.Seed, history.Options["hours"], history.Options["faults"]));
        Assert.Equal(5, history.Operations.Count);
        Assert.Equal(Sample, Encoding.ASCII.GetString(Write(history)));
    }

    [Fact]
    public void The_digest_is_that_of_the_bytes()
    {
        Assert.Equal(
            "31818378dc64e24a1da6bf806e90d6680b911ade3ee64c9a21bce64d9bdbdda0", HistoryFile.Digest(Read(Sample)));
        Assert.NotEqual(
            HistoryFile.Digest(Read(Sample)), HistoryFile.Digest(Read(Sample.Replace("404", "405"))));
    }

    [Theory]
    [InlineData("kv-history 1", "line 1: \"kv-history 1\" is not \"kv-history 2\"")]
    [InlineData("kv-history 2\nseed x", "line 2:")]
    [InlineData("kv-history 2\nseed 99999999999999999999", "line 2:")]
    [InlineData("kv-history 2\nseed 1\nflaw 1 \"x\"", "line 3: \"flaw\" is unknown")]
    [InlineData("kv-history 2\nfault 1 x", "line 2: x is not in quotes")]
    [InlineData("kv-history 2\nfault 1 \"x\\n\"", "line 2: \"x\\n\" has a backslash without uXXXX")]
    [InlineData("kv-history 2\nfault 1 \"x\\u00\"", "line 2:")]
    [InlineData("kv-history 2\nfault 1 \"x\" 2", "line 2: the line is too long")]
    [InlineData("kv-history 2\nop 1 2 c1 n1 get \"k\"", "line 2: the line is too short")]
    [InlineData("kv-history 2\nop 1 2 c1 n1 get \"k\" - 2/3 unknown - - clocks 1", "line 2: the line is too short")]
    [InlineData("kv-history 2\nop 1 2 n1 c1 get \"k\"", "line 2: \"n1\" does not begin with c")]
    [InlineData("kv-history 2\nop 1 2 c1 n1 got \"k\"", "line 2: \"got\" is no OperationKind")]
    public void What_is_no_history_is_refused_with_its_line(string text, string message) =>
        Assert.StartsWith(message, Assert.Throws<FormatException>(() => Read(text)).Message);

    private static History HistoryOf(IEnumerable<HistoryEntry> entries)
    {
        var history = new History();
        foreach (var entry in entries)
            history.Add(entry);
        return history;
    }

    private static byte[] Write(History history)
    {
        using var stream = new MemoryStream();
        HistoryFile.Write(history, stream);
        return stream.ToArray();
    }

    private static History Read(string text) => HistoryFile.Read(new MemoryStream(Encoding.ASCII.GetBytes(text)));
}
