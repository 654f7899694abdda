using System.Security.Cryptography;
using System.Text;
using KvHistory.Files;
using KvHistory.Tests.Transactions;

namespace KvHistory.Tests.Files;

public sealed class HistoryFileTests
{
    private static readonly Operation Put = new()
    {
        Start = 0,
        End = 120,
        Client = 1,
        Node = 2,
        Kind = OperationKind.Put,
        Key = "k",
        Value = "v",
        Ack = 2,
        From = 3,
        Outcome = Outcome.Acknowledged,
    };

    private static readonly RangeRead Listed = new()
    {
        Start = 500,
        End = 600,
        Client = 1,
        Node = 0,
        IsCluster = true,
        FirstKey = "a",
        Limit = 7,
        Outcome = RangeOutcome.Complete,
        Clocks = new ClockReadings(1, 2),
        Items = [new RangeItem("b", "v", 42), new RangeItem("k", "", 43, 99)],
    };

    private static readonly WatchNotice Notice = new()
    {
        Since = 700,
        At = 800,
        Client = 1,
        Node = 2,
        Kind = NoticeKind.Change,
        Key = "k",
        Clocks = new ClockReadings(3, 4),
        Item = new RangeItem("k", "v", 42),
    };

    [Fact]
    public void A_file_has_the_seed_the_sorted_options_and_a_line_for_each_entry()
    {
        var history = HistoryOf(
            Put with { Version = 42, Status = 201 },
            Put with { Kind = OperationKind.Get, Value = null, Clocks = new ClockReadings(140, 150) },
            Put with { Outcome = Outcome.Unknown, Condition = Precondition.Absent, ExpiresAt = 100, ExpirySlack = 12 },
            new Fault(150, "node 2 crashes"),
            Listed,
            Notice,
            Calls.Refused(900, KeyPart.Put("a", "v").IfAbsent().Failing(42), KeyPart.Delete("b")),
            new Event(950, "healed"));

        Assert.Equal(
            """
            kv-history 2
            seed -42
            option "faults" "all"
            option "hours" "1"
            op 0 120 c1 n2 put "k" "v" 2/3 acknowledged 000000000000002a 201
            op 0 120 c1 n2 get "k" - 2/3 acknowledged - - clocks 140 150
            op 0 120 c1 n2 put "k" "v" 2/3 unknown - - if absent expires 100 slack 12
            fault 150 "node 2 crashes"
            range 500 600 c1 n0 cluster "a" - 7 complete 1 2 2 "b" "v" 000000000000002a - "k" "" 000000000000002b 99
            watch 700 800 c1 n2 change "k" 3 4 found "k" "v" 000000000000002a -
            call 900 905 c0 n0 transaction refused 2 put "a" if absent failed "v" 000000000000002a delete "b" - -
            event 950 "healed"

            """,
            Encoding.UTF8.GetString(Write(history)));
    }

    [Fact]
    public void An_add_of_a_call_has_its_bounds_its_expiry_and_its_refusal() => Assert.EndsWith(
        """

        call 0 5 c0 n0 transaction acknowledged 1 add "n" by 2 max 9 sum-expires 70 "3" -
        call 9 14 c0 n0 transaction refused 1 add "n" not-added by -4 min 0 "3" -

        """,
        Encoding.UTF8.GetString(Write(HistoryOf(
            Calls.Applied(0, Calls.Add("n", 2, "3") with { Max = 9, SumExpiresAt = 70 }),
            Calls.Refused(9, Calls.Add("n", -4).NotAdded(at: "3") with { Min = 0 })))));

    [Fact]
    public void Any_text_is_quoted_in_printable_ASCII() => Assert.EndsWith(
        "\nevent 1 \"a b\\u000a\\u0022\\u005c\\u00e9\\ud800\"\n",
        Encoding.UTF8.GetString(Write(HistoryOf(new Event(1, "a b\n\"\\\u00e9\ud800")))));

    [Fact]
    public void The_digest_is_that_of_the_bytes()
    {
        var history = HistoryOf(Put, Listed);

        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(Write(history))), HistoryFile.Digest(history));
    }

    private static History HistoryOf(params HistoryEntry[] entries)
    {
        var options = new Dictionary<string, string> { ["hours"] = "1", ["faults"] = "all" };
        var history = new History { Seed = -42, Options = options };
        Array.ForEach(entries, history.Add);
        return history;
    }

    private static byte[] Write(History history)
    {
        using var stream = new MemoryStream();
        HistoryFile.Write(history, stream);
        return stream.ToArray();
    }
}
