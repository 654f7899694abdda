using System.Text.RegularExpressions;
using Xunit.Abstractions;

namespace KvDeploy.Tests;

/// <summary>Grows and shrinks zoned rings of pods, with the commands of docs/operate/kubernetes.md.</summary>
[Needs(Need.Sandboxes, Need.Curl, Need.ShellTools, Need.Helm)]
public sealed class ZonedContainerSpecs(ITestOutputHelper output) : IAsyncLifetime
{
    private const string Entity = "127.0.0.1:8080/v0/entity?id=k";
    private const string WayBack = "scale back up";

    private readonly SandboxHost _host = new();
    private string _values = "zones.enabled=true";
    private Pods _pods = null!;

    [Fact]
    public async Task One_pod_grows_to_three_zones_and_is_not_ready_while_the_others_are_scaled_away()
    {
        // Until it has taken them in, pod 0 may hear of a ring that the new pods have founded.
        NodeErrors.Expect(2206);
        await Install("replicas=1");

        await Upgrade("replicas=3");
        await AssertServesInThreeZones();

        await _pods.Delete([1, 2]);
        await AssertTellsTheWayBack();
        await _pods.Delete([0]);
        await _pods.Start(0);
        await _pods.WaitFor(0, _pods.Chart.Container.StartupProbe);
        await AssertTellsTheWayBack();

        await _pods.Reconcile();
        await Follow("Adding and removing nodes");
        await AssertServesInThreeZones();
    }

    [Fact]
    public async Task A_ring_shrinks_below_its_founders_and_still_refills_an_emptied_pod()
    {
        await Install("replicas=4,ring.founders=4");

        await Follow("Removing nodes");
        await _pods.Delete([0], withVolumes: true);
        await _pods.Reconcile();

        await AssertServesInThreeZones();
        Assert.DoesNotContain("kv-3", await _pods[0].Run("pbm", "kv", "zones"));
    }

    public Task InitializeAsync() => _host.Open();

    public async Task DisposeAsync()
    {
        output.WriteLine(_host.Output);
        await _host.DisposeAsync();
    }

    private static Task Shows(Func<Task<string>> read, string text) =>
        Eventually.Holds(read, said => said.Contains(text), $"shows '{text}'", Sandbox.Limit, 100);

    private async Task Install(string values)
    {
        _pods = new(_host, await Chart.Quick(_values += $",{values}"));
        await _pods.Reconcile();
        await _pods[0].Run("pbm", "kv", "moves", "--wait");
        await Shows(() => _pods[0].Run("curl", "-si", "-X", "PUT", "-d", "kept", Entity), "HTTP/1.1 201");
    }

    private async Task Upgrade(string values)
    {
        var before = _pods.Chart.Set.Spec.Replicas!.Value;
        _pods.Chart = await Chart.Quick(_values += $",{values}");
        await _pods.Delete([.. Enumerable.Range(0, before).Skip(_pods.Chart.Set.Spec.Replicas!.Value)]);
        await _pods.Reconcile();
    }

    private async Task Follow(string heading)
    {
        foreach (var line in Manual.Commands("operate/kubernetes.md", heading).TrimEnd().Split('\n'))
        {
            if (Regex.Match(line, @"kubectl exec (?:-i )?kv-(\d+) -- (.+)") is { Success: true } exec)
                await _pods[PodIn(exec)].Run("sh", "-c", $"echo | {exec.Groups[2].Value}");
            else if (Regex.Match(line, @"^kubectl wait pod/kv-(\d+) .*Ready=false$") is { Success: true } wait)
                await IsNotReady(PodIn(wait));
            else if (Regex.Match(line, @"^helm upgrade .* --set (\S+)$") is { Success: true } upgrade)
                await Upgrade(upgrade.Groups[1].Value);
            else if (line.Split(' ') is ["kubectl", "delete", "pvc", var claim])
                _host.DeleteVolume(claim);
            else
                Assert.Fail($"nothing stands in for: {line}");
        }

        static int PodIn(Match command) => command.Groups[1].Value.Single() - '0';
    }

    private Task IsNotReady(int pod) => Eventually.Holds(
        () => _pods.Passes(pod, _pods.Chart.Container.ReadinessProbe), passes => !passes, $"pod {pod} is not ready",
        Sandbox.Limit, 100);

    private async Task AssertTellsTheWayBack()
    {
        await IsNotReady(0);
        await Shows(() => Task.FromResult(_pods[0].Process.Output), WayBack);
        await Shows(() => _pods[0].Run("curl", "-s", Entity), WayBack);
        await Shows(async () => (await _pods[0].Try("pbm", "kv", "status")).Output, WayBack);
        Assert.True(await _pods.Passes(0, _pods.Chart.Container.LivenessProbe));
    }

    private async Task AssertServesInThreeZones()
    {
        await _pods[0].Run("pbm", "kv", "moves", "--wait");
        var zones = await _pods[0].Run("pbm", "kv", "zones");
        Assert.All("abc", zone => Assert.Matches($":4053 +{zone} +{zone} ", zones));
        await Shows(() => _pods[2].Run("curl", "-s", $"{Entity}&ack=3"), "kept");
    }
}
