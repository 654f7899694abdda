namespace KvCluster.Tests;

/// <summary>Commands that <c>pbm</c> gives to running nodes.</summary>
public sealed class PbmTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    [Fact, Needs(Need.Time)]
    public async Task Members_and_replicas_are_shown_also_a_lost_member_until_it_is_declared_dead()
    {
        // Only the command may down the lost member.
        using var cluster = await Cluster.Start(
            ThreeNodes(delay: "0s", "akka.cluster.split-brain-resolver.stable-after=1h"));
        string[] allUp = ["Count: 3 nodes", .. cluster.Nodes.Select(node => $"[{node.Address}] | up |")];
        var all = await Shows(cluster[0], "cluster show", allUp);
        Assert.Equal(4, all.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
        await AssertKeyIsOnReplicasAndInBackup(cluster);

        await cluster[2].Kill();
        await Shows(cluster[0], "kv status", "ready  yes", "no ");
        await Shows(cluster[0], "cluster show", "Count: 3 nodes", $"[{cluster[2].Address}] | up | unreachable |");
        await Run(cluster[0], "cluster", "down-unreachable");
        await Shows(cluster[1], "cluster show", "Count: 2 nodes");
    }

    [Fact, Needs(Need.Time)]
    public async Task A_node_without_a_cluster_shows_its_ring()
    {
        using var cluster = new Cluster(ThreeNodes(delay: "1h"));
        await cluster.Restart(cluster[0]);
        var ring = await Run(cluster[0], "cluster", "show");
        Assert.Equal(3, cluster.Nodes.Count(
            node => ring.Contains($"127.0.0.1:{node.RemotePort} | ", StringComparison.Ordinal)));
        Assert.Contains("Count: 3 nodes of the ring", ring, StringComparison.Ordinal);
        Assert.Contains("Leader: none", await Run(cluster[0], "cluster", "status"), StringComparison.Ordinal);
        Assert.StartsWith("none: ", await Run(cluster[0], "cluster", "leader"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_is_alone_says_so()
    {
        using var cluster = await Cluster.Start(new RingOptions { Nodes = 1, Copies = null });
        Assert.Contains("alone in its ring", await Run(cluster[0], "cluster", "show"), StringComparison.Ordinal);
        Assert.Contains("row-finder-31", await Run(cluster[0], "actor", "hierarchy"), StringComparison.Ordinal);
    }

    private static async Task AssertKeyIsOnReplicasAndInBackup(Cluster cluster)
    {
        using var http = new HttpClient { BaseAddress = cluster[1].Url };
        using var written = await http.PutAsync("v0/entity?id=greeting&ack=3", new StringContent("hello"));
        Assert.True(written.IsSuccessStatusCode, $"{written}");
        var version = written.Headers.ETag!.Tag.Trim('"');

        // A replica that takes longer than kv.admin.report-timeout is shown without a version.
        await Eventually.Holds(
            () => Run(cluster[0], "kv", "get", "greeting", "--all-replicas"),
            held => held.Split('\n').Count(line => line.Contains(version, StringComparison.Ordinal)) == 3,
            "three replicas show the version",
            Limit);
        Assert.Contains($"\"version\":\"{version}\"", await Run(cluster[0], "kv", "owners", "greeting", "-o", "json"));
        Assert.Contains("Flushed", await Run(cluster[0], "kv", "flush"), StringComparison.Ordinal);
        using var folder = new TestFolder();
        var backup = Path.Combine(folder.Path, "backup");
        Assert.Contains(" 1 entry,", await Run(cluster[0], "kv", "backup", "--to", backup), StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(backup, "backup.json")));
    }

    private static RingOptions ThreeNodes(string delay, params string[] more) =>
        new() { Nodes = 3, Copies = null, Settings = [$"kv.cluster.start-delay={delay}", .. more] };

    /// <summary>Each look starts a process, which takes time from the nodes.</summary>
    private static Task<string> Shows(Node node, string command, params string[] parts) => Eventually.Holds(
        () => Run(node, command.Split(' ')),
        said => parts.All(part => said.Contains(part, StringComparison.Ordinal)),
        $"{node.Name} shows {string.Join(" and ", parts)}", Limit, everyMs: 500);

    /// <summary>Empty when the command fails: a cluster may not be there yet.</summary>
    private static async Task<string> Run(Node node, params string[] command)
    {
        using var process = new ChildProcess([KvNodeBinary.Pbm, AddressOf(node), .. command]);
        await process.WaitForExit(Limit);
        return process.ExitCode == 0 ? process.StandardOutput : "";
    }

    private static string AddressOf(Node node) => $"127.0.0.1:{node.PbmPort}";
}
