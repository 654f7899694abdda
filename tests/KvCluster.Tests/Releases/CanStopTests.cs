namespace KvCluster.Tests.Releases;

public sealed class CanStopTests : IDisposable
{
    private readonly Cluster _cluster = Cluster.Of(3);

    [Fact, Needs(Need.Releases)]
    public async Task An_upgraded_node_knows_whether_a_member_of_the_released_commit_can_stop()
    {
        var released = new ReleasedBuild(ReleasedBuild.BeforeLevels);
        await released.Make();
        _cluster[1].Binary = _cluster[2].Binary = released.Node;
        foreach (var node in _cluster.Nodes)
            _cluster.Launch(node);
        await Task.WhenAll(_cluster.Nodes.Select(node => node.WaitUntilReady()));

        await CanStop(0, "can stop", AddressOf(1), "--wait");
        await _cluster[1].Kill();
        await CanStop(1, $"{AddressOf(1)} does not answer", AddressOf(2));
    }

    public void Dispose() => _cluster.Dispose();

    private string AddressOf(int node) => $"127.0.0.1:{_cluster[node].RemotePort}";

    private async Task CanStop(int exitCode, string text, params string[] words)
    {
        using var pbm =
            new ChildProcess([KvNodeBinary.Pbm, $"127.0.0.1:{_cluster[0].PbmPort}", "kv", "can-stop", .. words]);
        await pbm.WaitForExit(TimeSpan.FromSeconds(60));
        Assert.True(pbm.ExitCode == exitCode && pbm.Output.Contains(text, StringComparison.Ordinal), pbm.Output);
    }
}
