using System.Text.RegularExpressions;

namespace KvCluster.Tests.Releases;

/// <summary>Restarts the nodes of a ring with other builds, under load, and checks that this loses nothing.</summary>
internal sealed partial class RollingUpgrade(Cluster cluster)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly History _history = new();
    private readonly List<Absence> _absences = [];

    /// <summary>Written once each, while a node is away. The load's own keys are soon overwritten.</summary>
    private readonly List<string> _kept = [];

    public async Task<LoadDriver> StartUnderLoad(ReleasedBuild released)
    {
        await released.Make();
        foreach (var node in cluster.Nodes)
            Launch(node, released.Node);
        await Task.WhenAll(cluster.Nodes.Select(node => node.WaitUntilReady()));
        return new LoadDriver(cluster.Nodes.Select(node => node.Url), _history) { IsLight = true };
    }

    public async Task AssertNothingLost(LoadDriver load)
    {
        await load.WaitForProgress(50, Limit);
        await load.Stop();
        await load.ReadAll();

        Assert.Empty(HistoryChecker.Objections(_history.Operations));
        Assert.DoesNotContain(_history.Operations, operation =>
            !operation.IsAcknowledged && !_absences.Exists(absence => absence.Explains(operation)));
        foreach (var node in cluster.Nodes)
        {
            using var client = new RawClient(node.Url);
            foreach (var key in _kept)
                Assert.Equal(key, (await client.Get(key)).Body);
            AssertUntroubled(node);
        }
    }

    public async Task Restart(LoadDriver load, int index, string build)
    {
        await LargeValue.Write(cluster[index]);
        var node = cluster[index];
        var stopped = Clock.Now;
        await node.Stop();
        AssertUntroubled(node);
        foreach (var other in cluster.Nodes.Where(other => other != node))
            await Keep(other);
        Launch(node, build);
        await node.WaitUntilReady();
        _absences.Add(new Absence(index, stopped, Clock.Now));
        await LargeValue.Read(node);
        await load.WaitForProgress(50, Limit);
    }

    private void Launch(Node node, string build)
    {
        node.Binary = build;
        node.Variables["KV_INSECURE"] = "on";
        cluster.Launch(node, "--set", "kv.ring.gossip-interval=100ms");
    }

    private async Task Keep(Node through)
    {
        using var client = new RawClient(through.Url);
        foreach (var options in new[] { "", "ttl=3600000ms" })
        {
            var key = $"kept{_kept.Count}";
            var written = await client.Put(key, key, options);
            Assert.True(written.IsSuccess, $"through {through.Name}: {written}\n{cluster.Output}");
            _kept.Add(key);
        }
    }

    public static void AssertUntroubled(Node node) =>
        Assert.False(Trouble().IsMatch(node.Process.Output), $"{node.Name} said:\n{node.Process.Output}");

    /// <summary>A message or ring that the node does not understand.</summary>
    [GeneratedRegex("cannot be read|another ring", RegexOptions.IgnoreCase)]
    private static partial Regex Trouble();
}
