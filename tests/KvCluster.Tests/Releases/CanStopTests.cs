namespace KvCluster.Tests.Releases;

public sealed class CanStopTests : IDisposable
{
    private readonly Cluster _cluster = Cluster.Of(3);

    [Theory, Needs(Need.Releases)]
    [InlineData(ReleasedBuild.BeforeLevels)]
    [InlineData(ReleasedBuild.BeforeHealth)]
    [InlineData(ReleasedBuild.BeforeAdmission)]
    [InlineData(ReleasedBuild.BeforeVetoes)]
    [InlineData(ReleasedBuild.Latest)]
    public async Task Older_members_count_as_healthy_and_an_upgraded_node_knows_whether_one_can_stop(string commit)
    {
        var released = new ReleasedBuild(commit);
        await released.Make();
        _cluster[1].Binary = _cluster[2].Binary = released.Node;
        await _cluster.StartStopped();

        await Pbm(0, "can stop", "can-stop", _cluster[1].Address, "--wait");
        await Pbm(0, "can stop", "can-stop", "--wait");
        await Pbm(0, "The ring is healthy", "status", "--check");
        using var http = _cluster.NewHttpClient();
        await Eventually.Holds(
            async () => (await http.GetStringAsync(new Uri(_cluster[0].Url, "/metrics")))
                .Contains("kv_ring_health{status=\"healthy\"} 1", StringComparison.Ordinal),
            "the metrics call the ring healthy");

        await _cluster[1].Kill();
        await Pbm(1, $"{_cluster[1].Address} does not answer", "can-stop", _cluster[2].Address);
        await Pbm(8, "The ring is degraded", "status", "--check");
    }

    public void Dispose() => _cluster.Dispose();

    private async Task Pbm(int exitCode, string text, params string[] words)
    {
        using var pbm = new ChildProcess([KvNodeBinary.Pbm, $"127.0.0.1:{_cluster[0].PbmPort}", "kv", .. words]);
        await pbm.WaitForExit(TimeSpan.FromSeconds(60));
        Assert.True(pbm.ExitCode == exitCode && pbm.Output.Contains(text, StringComparison.Ordinal), pbm.Output);
    }
}
