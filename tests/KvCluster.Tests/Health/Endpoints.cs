using System.Net;
using KvTesting.Telemetry;

namespace KvCluster.Tests.Health;

/// <summary>What load balancers, the web page and the alerts get over HTTP, from each node that runs.</summary>
/// <param name="hasDisk">Whether the struck nodes keep their data in files, and so know their free space.</param>
internal sealed class Endpoints(Situation truth, bool hasDisk)
{
    private const long Little = 16 << 20;

    /// <returns>The first answer that does not fit the situation; null if all do.</returns>
    public async Task<string?> FindMismatch()
    {
        if (truth.Struck.FirstOrDefault(node => node.IsRunning == (truth.Condition == Condition.Exited)) is { } odd)
            return odd.IsRunning ? $"{odd.Name} still runs" : $"{odd.Name} has exited";
        foreach (var node in truth.Answering.Reverse())
        {
            if (await Record.ExceptionAsync(() => AssertAnswersOf(node)) is { } mismatch)
                return $"{node.Name}: {mismatch}";
        }

        return null;
    }

    private async Task AssertAnswersOf(Node node)
    {
        using var http = new HttpClient { BaseAddress = node.Url, Timeout = Eventually.Soon };
        var isReady = node == truth.Witness || truth.Condition == Condition.Ready;
        // A balancer keeps a node for as long as it can serve reads.
        var hasQuorum = truth is not { Verdict: Verdict.Unavailable, Condition: Condition.Exited };
        await AssertProbe(http, "/health/ready", isReady);
        await AssertProbe(http, "/health/ready?quorum=true", isReady && hasQuorum);
        await AssertProbe(http, "/health/live", passes: true);

        var cluster = JsonNode.Parse(await http.GetStringAsync("/v0/cluster"))!;
        AssertVerdict(cluster["health"]!);
        foreach (var member in truth.Answering)
            AssertFreeSpace(cluster, member);
        AssertMetrics(ExposedMetrics.Parse(await http.GetStringAsync("/metrics")).Samples, node);
    }

    private static async Task AssertProbe(HttpClient http, string target, bool passes)
    {
        using var answer = await http.GetAsync(target);
        Assert.True(
            answer.StatusCode == (passes ? HttpStatusCode.OK : HttpStatusCode.ServiceUnavailable),
            $"{target} says {(int)answer.StatusCode} {await answer.Content.ReadAsStringAsync()}");
    }

    private void AssertVerdict(JsonNode health)
    {
        var reasons = health["reasons"]!.AsArray().Select(reason => reason!).ToList();
        var blamed =
            from reason in reasons
            where (string?)reason["code"] != "no-majority"
            from node in reason["nodes"]!.AsArray()
            select $"{reason["code"]} {node}";
        var guilty = truth.Reasons.SelectMany(code => truth.Struck.Select(node => $"{code} {node.Address}"));

        Assert.True(
            (string?)health["status"] == truth.Status && blamed.ToHashSet().SetEquals(guilty),
            $"the verdict is {health.ToJsonString()}");
        Assert.Equal(truth.PartitionsWithoutMajority, (int?)health["partitionsWithoutMajority"]);
        Assert.Equal(truth.Verdict == Verdict.Unavailable, (string?)reasons.FirstOrDefault()?["code"] == "no-majority");
        Assert.All(reasons, reason => Assert.NotEmpty((string?)reason["remedy"] ?? ""));
    }

    private void AssertFreeSpace(JsonNode cluster, Node node)
    {
        var member = cluster["members"]!.AsArray().Single(one => (string?)one!["address"] == node.Address)!;
        var free = (long?)member["report"]!["storage"]!["freeBytes"];
        if (node != truth.Witness && !hasDisk)
            Assert.Null(free);
        else if (node != truth.Witness && truth.Reasons.Contains("disk-full"))
            Assert.InRange(Assert.NotNull(free), 0, Little);
        else
            Assert.InRange(Assert.NotNull(free), Little, long.MaxValue);
    }

    private void AssertMetrics(IReadOnlyDictionary<string, double> samples, Node node)
    {
        Assert.Equal([truth.Status], Raised("kv_ring_health"));
        Assert.Equal(truth.PartitionsWithoutMajority, samples["kv_ring_partitions_without_majority"]);
        Assert.Equal(node == truth.Witness ? [] : truth.Reasons, Raised("kv_node_fault"));

        // The label of each series that is not 0.
        string[] Raised(string metric) =>
        [
            .. samples.Where(one => one.Key.StartsWith($"{metric}{{", StringComparison.Ordinal) && one.Value != 0)
                .Select(one => one.Key.Split('"')[1]).Order(StringComparer.Ordinal),
        ];
    }
}
