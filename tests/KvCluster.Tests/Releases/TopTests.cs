namespace KvCluster.Tests.Releases;

public sealed class TopTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly Cluster _cluster = Cluster.Of(3);

    [Fact, Needs(Need.Releases)]
    public async Task A_member_of_a_released_commit_answers_without_a_sample_and_is_named()
    {
        var released = new ReleasedBuild(ReleasedBuild.BeforeLevels);
        await released.Make();
        _cluster[2].Binary = released.Node;
        foreach (var node in _cluster.Nodes)
            _cluster.Launch(node);
        await Task.WhenAll(_cluster.Nodes.Select(node => node.WaitUntilReady()));
        var missing = $"Missing: 127.0.0.1:{_cluster[2].RemotePort}: its release";

        await Eventually.Holds(
            TopAsync, output => output.Contains("Sampled 2 of 3 nodes") && output.Contains(missing), missing, Limit);
    }

    public void Dispose() => _cluster.Dispose();

    private async Task<string> TopAsync()
    {
        using var pbm =
            new ChildProcess([KvNodeBinary.Pbm, $"127.0.0.1:{_cluster[0].PbmPort}", "kv", "top", "--seconds", "1"]);
        await pbm.WaitForExit(Limit);
        Assert.True(pbm.ExitCode == 0, pbm.Output);
        return pbm.Output;
    }
}
