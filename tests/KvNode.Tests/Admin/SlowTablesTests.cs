using KvMessages.Admin;
using KvNode.Admin.Pbm;

namespace KvNode.Tests.Admin;

public sealed class SlowTablesTests
{
    private static readonly SlowRequest Put =
        new(At: 1_000, TookMs: 860, "::1", "put", Bytes: 5, new(60, 0, 0, 800, 0), ["b:1", "c:1"])
        {
            ApiKey = "shop",
            Key = "k\u001b[2J",
            Status = 201,
        };

    [Fact]
    public void The_nodes_requests_are_merged_newest_first_and_a_missing_node_is_named()
    {
        var upload = new SlowRequest(2_000, 300, "::2", "batch", 0, new(0, 300, 0, 0, 0), []);
        SlowReport[] parts = [Node("a:1", 2, Put), Node("b:1", 790, upload), SlowReport.Without("c:1", "it is down")];

        Assert.Equal(
            [
                "The latest slow requests of 2 of 3 nodes",
                "Missing: c:1: it is down",
                "Last commit: b:1 790 ms, a:1 2 ms",
                "",
                "ENDED|NODE|CLIENT|OPERATION|SIZE|RESULT|TOOK|SPENT ON|KEY",
                "1970-01-01T00:00:02.000Z|b:1|::2|batch|0 B|cut off|300 ms|body 300 ms|-",
                "1970-01-01T00:00:01.000Z|a:1|shop (::1)|put|5 B|201|860 ms|replicas 800 ms (b:1 c:1), admission 60 ms|"
                + "\"k\\u001b[2J\"",
            ],
            SlowTables.Text(SlowReport.Merge(parts, limit: 2)).Split('\n').Select(Cells));
        Assert.Equal("batch", Assert.Single(SlowReport.Merge(parts, limit: 1).Requests).Operation);
    }

    [Fact]
    public void A_traceparent_gets_a_column() => Assert.Contains(
        "|00-ab-cd-01|", Cells(SlowTables.Text(Node("a:1", 0, Put with { Traceparent = "00-ab-cd-01" }))));

    [Fact]
    public void A_ring_without_slow_requests_says_so() =>
        Assert.Equal("No slow requests on 1 of 1 nodes", SlowTables.Text(Node("a:1", 0)));

    [Theory]
    [InlineData(int.MaxValue, 128)]
    [InlineData(4_000, 3)]
    public void A_node_reports_its_latest_requests_as_far_as_they_fit(int bytes, int reported)
    {
        var log = new SlowLog();
        for (var at = 1; at <= 200; at++)
            log.Add(Put with { At = at, Key = new string('k', 1024) });

        Assert.Equal(
            Enumerable.Range(201 - reported, reported).Reverse(),
            log.Report(new SlowNode("a:1"), bytes).Requests.Select(request => (int)request.At));
    }

    private static string Cells(string line) =>
        string.Join('|', line.Split("  ", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));

    private static SlowReport Node(string address, long commitMs, params SlowRequest[] requests)
    {
        var log = new SlowLog();
        Array.ForEach(requests, log.Add);
        return log.Report(new SlowNode(address) { CommitMs = commitMs }, int.MaxValue);
    }
}
