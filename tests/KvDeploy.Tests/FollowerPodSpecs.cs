using System.Text.Json.Nodes;
using KvTesting.Platform;
using Xunit.Abstractions;

namespace KvDeploy.Tests;

/// <summary>Runs the chart's follower and its probe, and founders that load one of its points.</summary>
[Needs(Need.Sandboxes, Need.Helm)]
public sealed class FollowerPodSpecs(ITestOutputHelper output) : IAsyncLifetime
{
    private const string Values =
        "replicas=1,snapshots.follow=true,snapshots.place=/snapshots,snapshots.claim=saved,snapshots.maxLag=40s";

    private readonly SandboxHost _host = new();

    [Fact]
    public async Task The_pod_is_ready_only_while_it_follows_and_a_lost_ring_is_founded_from_before_a_mistake()
    {
        var pods = new Pods(_host, await Chart.Quick(Values));
        var probe = pods.Chart.SnapshotPod.Containers.Single().ReadinessProbe.Exec.Command;
        await pods.Reconcile();
        await pods[0].Run("akka-kv", "put", "color", "red");
        var follower = await pods.StartSnapshotPod();
        await Ends(follower, probe, 0);

        var beforeMistake = await PointAfter(pods[0], follower, "blue");
        await PointAfter(pods[0], follower, "pink");
        await pods.Delete([0], withVolumes: true);
        await Ends(follower, probe, 8);
        await follower.Stop(128 + Signal.Terminate);

        // The Service's name still leads to the lost pod, which a founder that looks for a ring would wait for.
        pods.Chart = await Chart.Quick(
            $"{Values},ring.bootstrap=true,fromSnapshot=newest,fromSnapshotAt={beforeMistake}");
        await pods.Reconcile();
        Assert.Equal("blue\n", await pods[0].Run("akka-kv", "get", "color"));

        // The lost ring's points are too old to pass for those of the new one.
        await Ends(await pods.StartSnapshotPod(), probe, 0);
    }

    public Task InitializeAsync() => _host.Open();

    public async Task DisposeAsync()
    {
        output.WriteLine(_host.Output);
        await _host.DisposeAsync();
    }

    private static Task Ends(Sandbox pod, IList<string> probe, int exitCode) => Eventually.Holds(
        () => pod.Try(probe), result => result.ExitCode == exitCode, $"the probe ends with {exitCode}", Sandbox.Limit,
        everyMs: 1000);

    /// <returns>The time of a point that holds the new value.</returns>
    private static async Task<string> PointAfter(Sandbox node, Sandbox follower, string color)
    {
        await node.Run("akka-kv", "put", "color", color);
        var written = DateTimeOffset.UtcNow;
        var listed = await Eventually.Holds(
            async () => JsonNode.Parse(await follower.Run("akka-kv", "snapshot", "list", "/snapshots", "--json"))!,
            snapshot => (DateTimeOffset?)snapshot["completeUntil"] > written, $"a point holds {color}", Sandbox.Limit,
            everyMs: 1000);
        return $"{listed["lastPoint"]}";
    }
}
