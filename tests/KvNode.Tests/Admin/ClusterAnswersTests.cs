using KvMessages;
using KvMessages.Admin;
using KvNode.Admin;

namespace KvNode.Tests.Admin;

public sealed class ClusterAnswersTests
{
    private readonly ClusterAnswers _answers = new(HashRing.Of("b:1", "a:1", "c:1"), new RingMember("b:1", 1));

    [Fact]
    public void Members_come_in_the_order_of_the_ring_with_what_they_told_or_why_they_did_not()
    {
        _answers.Add(ReportOf("c:1"), 2.5);
        _answers.Fail("a:1", "it is gone");
        Assert.Equal(["b:1"], _answers.Missing.Select(member => member.Address));
        _answers.Add(ReportOf("b:1"), 0);

        var report = _answers.Report(now: 7, from: 3);

        Assert.Empty(_answers.Missing);
        Assert.Equal(("b:1", 7L), (report.Node, report.Time));
        Assert.Equal(
            [("a:1", false, "it is gone", null), ("b:1", true, null, 0), ("c:1", true, null, (double?)2.5)],
            report.Members.Select(member => (member.Address, member.IsReachable, member.Reason, member.ClockSkewMs)));
        Assert.Equal([null, "b:1", "c:1"], report.Members.Select(member => member.Report?.Address));
    }

    [Fact]
    public void The_first_answer_of_a_node_counts()
    {
        _answers.Fail("a:1", "no answer");
        _answers.Add(ReportOf("a:1"), 0);
        _answers.Fail("b:1", "");
        _answers.Fail("c:1", "");

        Assert.False(_answers.Report(0, 1).Members[0].IsReachable);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Each_partition_has_its_replicas_as_places_in_the_list_of_members(int from)
    {
        foreach (var member in _answers.Missing)
            _answers.Fail(member.Address, "");

        var report = _answers.Report(0, from);

        Assert.Equal(Key.Partitions, report.Ring.Owners.Count);
        for (var partition = 0; partition < Key.Partitions; partition++)
        {
            var expected = _answers.Ring.PreferenceList(partition).First(from).ToString();
            var owners = report.Ring.Owners[partition].Select(place => report.Members[place].Address);
            Assert.Equal(expected, string.Join(", ", owners));
        }
    }

    [Theory]
    [InlineData(1_000, 1_000, 0, 0)]
    [InlineData(1_000, 1_010, 20, 0)]
    [InlineData(4_000, 1_000, 1, 3_000.5)]
    [InlineData(1_000, 4_000, 0.5, -2_999.8)]
    public void Clock_skew_allows_for_half_a_round_trip(long theirs, long ours, double roundTrip, double skew) =>
        Assert.Equal(skew, ClusterAnswers.SkewOf(theirs, ours, TimeSpan.FromMilliseconds(roundTrip)));

    internal static NodeReport ReportOf(string address) => new()
    {
        Address = address,
        State = "ready",
        Version = "1",
        StartedAt = 0,
        Time = 0,
        RingVersion = "0",
        Storage = new StorageReport(0, 0, 0, 0, 0),
        Traffic = new TrafficReport([], 0, []),
        Hints = new HintReport(0, 0, 0, []),
        Repairs = new RepairReport(0, 0, 0, 0),
        Peers = [],
    };
}
