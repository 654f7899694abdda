using System.Diagnostics;
using KvCluster.Tests.Clients;
using Xunit.Abstractions;

namespace KvCluster.Tests.JavaScript;

/// <summary>Programs that use the tarball lose a node. The clients have the users' time limits.</summary>
[Collection(nameof(UserProject))]
[Needs(Need.JavaScript)]
public sealed class FailoverTests(UserProject project, ITestOutputHelper output)
{
    /// <summary>
    /// The node serves both the service's watch and its lock. Either outage is longer than the lock's ttl of 15 s, and
    /// than the watch may lag.
    /// </summary>
    [Theory]
    [InlineData("killed", 22)]
    [InlineData("hanging", 35)]
    public async Task A_service_keeps_its_lock_its_watch_and_its_money(string fault, int seconds)
    {
        // A node that hangs amid a commit exceeds the journal's call-timeout, and reopens the journal when it resumes.
        if (fault == "hanging")
            NodeErrors.Expect("reopening it in 200 ms: The operation has timed out.");
        await project.Installed;
        using var cluster = await Cluster.Start(new RingOptions { UsesDefaults = true, JoinsCluster = false });
        using var service = project.Start(ClientVariables.For(cluster), "service.mjs");
        var url = new Uri(await service.Says("relies on"));
        var victim = cluster.Nodes.Single(node => node.Url == url);

        if (fault == "killed")
            await victim.Kill();
        else
            victim.Pause();
        var outage = Stopwatch.StartNew();
        await Eventually.Holds(() => outage.Elapsed.TotalSeconds >= seconds, "the end of the outage");
        if (fault == "killed")
            await cluster.Restart(victim);
        else
            victim.Resume();

        output.WriteLine(await service.Finish());
        await RecordedCall.MustBeLinearizable(Path.Combine(project.Folder, "history.json"));
    }

    [Fact]
    public async Task A_history_of_calls_that_share_requests_is_linearizable_across_a_kill_and_a_pause()
    {
        await project.Installed;
        using var cluster = await Cluster.Start(new RingOptions { JoinsCluster = false });
        using var program = project.Start(ClientVariables.For(cluster), "sharing.mjs");

        await program.OutlastsAKillAndAPause(cluster);

        output.WriteLine(await program.Finish());
        await RecordedCall.MustBeLinearizable(Path.Combine(project.Folder, "history.json"));
    }
}
