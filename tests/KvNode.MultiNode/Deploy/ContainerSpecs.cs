using Xunit.Abstractions;

namespace KvNode.MultiNode.Deploy;

/// <summary>Runs what the files in <c>deploy/</c> say, and the procedures of docs/operate/kubernetes.md.</summary>
[Needs(Need.Sandboxes, Need.Curl, Need.ShellTools)]
public sealed class ContainerSpecs(ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly string[] Keys = [.. Enumerable.Range(0, 60).Select(i => $"key{i:00}")];

    private readonly SandboxHost _host = new();

    [Fact, Needs(Need.Helm)]
    public async Task The_chart_keeps_its_data_through_a_new_address_a_fourth_pod_and_a_lost_volume()
    {
        var pods = await Install("--set=stop.drainSeconds=0");
        Assert.Equal("1654\n", await pods[0].Run("id", "-u"));
        Assert.Contains("Read-only file system", (await pods[0].Try("touch", "/file")).Output);

        await pods[1].Run(pods.PreStop);
        await pods.Delete([1]);
        using var hook = pods[2].Begin(pods.PreStop);
        await Says(hook, "cannot stop yet");
        await pods.Reconcile();
        await Says(hook, "can stop:");

        pods.Chart = await Chart.Render("--set=replicas=4");
        await pods.Reconcile();
        await pods[3].Run("pbm", "kv", "moves", "--wait");

        await pods.Delete([0], withVolumes: true);
        await pods.Reconcile();
        await Says(pods[0].Process, "refill complete");
        await AssertWhole(pods[0], pods[1], pods[2], pods[3]);
    }

    [Fact, Needs(Need.Helm, Need.LongContainerRuns)]
    public async Task A_pod_on_a_new_address_is_not_ready_while_its_peers_resolve_the_old_one()
    {
        var pods = await Install();
        var old = pods[2].Address;
        await pods.Delete([2]);
        await pods.Start(2);
        _host.Resolve(pods.Chart.HostOf(2), old);

        // By then the node has given up its first connections, and the peers a whole dial.
        await Says(pods[2].Process, "on an open connection; reconnecting");
        Assert.False(await pods.Passes(2, pods.Chart.Container.ReadinessProbe));
        _host.Resolve(pods.Chart.HostOf(2), pods[2].Address);
        await pods.Reconcile();

        await pods[2].Run("curl", "-fsS", "-X", "PUT", "-d", "v", "127.0.0.1:8080/v0/entity?id=k&replicas=3/3");
    }

    [Fact, Needs(Need.Helm, Need.LongContainerRuns)]
    public async Task Replicas_are_lowered_after_a_leave_and_raised_again_on_a_new_volume()
    {
        var pods = await Install("--set=replicas=4,stop.drainSeconds=0");
        await pods[3].Run("pbm", "kv", "leave");
        await pods[3].Run("pbm", "kv", "moves", "--wait");
        Assert.True(await pods.Passes(3, pods.Chart.Container.LivenessProbe));
        await pods[3].Run(pods.PreStop);
        await pods.Delete([3]);
        await AssertWhole(pods[0], pods[1], pods[2]);

        await pods.Start(3);
        await pods[3].Process.WaitForExit(Sandbox.Limit);
        Assert.Contains("has left the ring", pods[3].Process.Output);

        await pods.Delete([3], withVolumes: true);
        await pods.Reconcile();
        await pods[3].Run("pbm", "kv", "moves", "--wait");
        await AssertWhole(pods[0], pods[1], pods[2], pods[3]);
    }

    [Fact, Needs(Need.Helm, Need.LongContainerRuns)]
    public async Task An_emptied_founder_founds_nothing_alone_and_stays_alive_while_its_refill_waits()
    {
        var pods = await Install();
        await pods.Delete([1, 2]);
        await pods.Delete([0], withVolumes: true);
        pods.Chart = await Chart.Render("--set=ring.bootstrap=false,config=kv.ring.join-timeout = 1s");
        await pods.Start(0);
        await pods[0].Process.WaitForExit(Sandbox.Limit);
        Assert.Contains("kv.ring.join: no ", pods[0].Process.Output);
        await pods.Delete([0]);

        pods.Chart = await Chart.Render("--set=ring.bootstrap=false");
        await pods.Start(0, 1);
        await pods.WaitFor(0, pods.Chart.Container.StartupProbe);
        Assert.True(await pods.Passes(0, pods.Chart.Container.LivenessProbe));
        Assert.False(await pods.Passes(0, pods.Chart.Container.ReadinessProbe));
        await pods.Reconcile();
        await AssertWhole(pods[0], pods[1], pods[2]);
    }

    [Fact, Needs(Need.Helm, Need.LongContainerRuns)]
    public async Task Two_emptied_founders_serve_nothing_while_the_third_is_down()
    {
        var pods = await Install();
        await pods.Delete([2]);
        await pods.Delete([0, 1], withVolumes: true);

        await pods.Start(0, 1);
        await pods.WaitFor(0, pods.Chart.Container.StartupProbe);
        await pods.WaitFor(1, pods.Chart.Container.StartupProbe);

        Assert.False(await pods.Passes(0, pods.Chart.Container.ReadinessProbe));
        Assert.StartsWith("HTTP/1.1 503", await pods[0].Run("curl", "-si", "127.0.0.1:8080/v0/entity?id=key00"));
    }

    [Fact, Needs(Need.Helm, Need.LongContainerRuns)]
    public async Task A_single_replica_stops_without_waiting_and_grows_to_three_copies()
    {
        var pods = new Pods(_host, await Chart.Render("--set=replicas=1,stop.drainSeconds=0"));
        await pods.Reconcile();
        await Fill(pods[0], ack: 1);
        Assert.Contains("the ring keeps only 1", (await pods[0].Try(pods.PreStop)).Output);

        // With a new image in the same upgrade, pod 0 restarts while the others look for its ring.
        await pods.Delete([0]);
        pods.Chart = await Chart.Render();
        await pods.Reconcile();
        await pods[0].Run("pbm", "kv", "moves", "--wait");

        await AssertWhole(pods[0], pods[1], pods[2]);
    }

    [Fact, Needs(Need.Helm, Need.LongContainerRuns)]
    public async Task Backups_taken_in_the_pods_restore_one_pod_and_the_whole_ring()
    {
        string[] backups =
        [
            "--set=extraVolumes[0].name=backups,extraVolumes[0].persistentVolumeClaim.claimName=backups",
            "--set=extraVolumeMounts[0].name=backups,extraVolumeMounts[0].mountPath=/backups",
        ];
        var pods = await Install(backups);
        foreach (var pod in (int[])[0, 1, 2])
            await pods[pod].Run("pbm", "kv", "backup", "--to", $"/backups/monday/kv-{pod}");

        pods.Chart = await Chart.Render([.. backups, "--set=ring.restoreFrom=/backups/monday"]);
        await pods.Delete([1], withVolumes: true);
        await pods.Reconcile();
        Assert.Contains("/backups/monday/kv-1", pods[1].Process.Output);
        await AssertWhole(pods[0], pods[1], pods[2]);
        await pods.Delete([0, 1, 2], withVolumes: true);

        pods.Chart = await Chart.Render(
            [.. backups, "--set=ring.bootstrap=true,ring.restoreFrom=/backups/monday"]);
        await pods.Reconcile();
        await pods.Delete([0]);
        await pods.Reconcile();
        await AssertWhole(pods[0], pods[1], pods[2]);
    }

    [Fact, Needs(Need.DockerCompose, Need.LongContainerRuns)]
    public async Task The_compose_services_form_a_ring_and_pass_their_health_checks()
    {
        var nodes = await Compose.Up(_host);

        await Fill(nodes[0]);
        await AssertWhole(nodes);
        await nodes[0].Stop();
        Assert.Equal(1, (await nodes[0].Try("sh", "-c", Image.HealthCheck)).ExitCode);
    }

    public Task InitializeAsync() => _host.Open();

    public async Task DisposeAsync()
    {
        output.WriteLine(_host.Output);
        await _host.DisposeAsync();
    }

    private static Task Says(ChildProcess process, string text) => Eventually.Holds(
        () => Task.FromResult(process.Output), said => said.Contains(text), $"says '{text}'", Sandbox.Limit);

    private static Task<Answer> Succeeds(Func<Task<Answer>> request) =>
        Eventually.Holds(request, answer => answer.IsSuccess, "all three replicas answer", Sandbox.Limit, 100);

    private async Task<Pods> Install(params string[] options)
    {
        var pods = new Pods(_host, await Chart.Render(options));
        await pods.Reconcile();
        await Fill(pods[0]);
        return pods;
    }

    private async Task Fill(Sandbox node, int ack = 3)
    {
        using var client = _host.ClientOf(node);
        foreach (var key in Keys)
            await Succeeds(() => client.Put(key, $"value of {key}", $"ack={ack}"));
    }

    /// <summary>Counts each node's own keys first, since a read would repair a missing copy.</summary>
    private async Task AssertWhole(params Sandbox[] nodes)
    {
        var held = await Task.WhenAll(
            nodes.Select(node => node.Run("curl", "-fsS", "127.0.0.1:8080/v0/entities?start=key")));
        using var client = _host.ClientOf(nodes[^1]);
        foreach (var key in Keys)
        {
            Assert.Equal(3, held.Count(own => own.Contains($"value of {key}")));
            Assert.Equal($"value of {key}", (await Succeeds(() => client.Get(key, "ack=3"))).Body);
        }
    }
}
