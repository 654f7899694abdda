using CliWrap.Exceptions;
using k8s;
using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>What the chart makes of fewer replicas and larger volumes, where it sees what is installed.</summary>
[Needs(Need.Kubernetes), Collection(nameof(ControlPlane))]
public sealed class ResizingSpecs : IAsyncLifetime
{
    private const string Page = "operate/kubernetes.md";

    /// <summary>No container runs. All that Kubernetes sees of a node that has left is a failed probe.</summary>
    private const string WithoutContainers =
        """
        kubectl() {
          if [ "$1" != exec ]; then
            command kubectl "$@"
          elif [[ $* =~ (kv-[0-9]+).*leave ]]; then
            cat > /dev/null
            command kubectl patch pod "${BASH_REMATCH[1]}" --subresource=status --type=merge \
              -p '{"status": {"conditions": [{"type": "Ready", "status": "False"}]}}'
          fi
        }
        """;

    private readonly Tenant _tenant;
    private readonly Machines _machines;
    private readonly Cloud _cloud;

    public ResizingSpecs(ControlPlane plane)
    {
        _tenant = new(plane);
        _machines = new(_tenant);
        _cloud = new(_tenant, _machines);
    }

    [Fact]
    public async Task Members_are_not_scaled_away_at_once_nor_by_way_of_a_stop_or_an_uninstall()
    {
        await _tenant.Install("replicas=3");
        await AllReady(3);

        await AssertRefused(_tenant.Upgrade("replicas=1"), "omits kv-1, kv-2,");
        await _tenant.Upgrade("replicas=0");
        await _tenant.Plane.Until(WorkAndCountPods, count => count == 0, "all pods are gone");
        await AssertRefused(_tenant.Upgrade("replicas=1"), "omits kv-1, kv-2,");
        await _tenant.Shell("helm uninstall kv");
        await AssertRefused(_tenant.Install("replicas=1"), "omits kv-1, kv-2,");

        await _tenant.Install("replicas=3");
        await AllReady(3);
    }

    [Fact]
    public async Task A_zoned_ring_shrinks_below_its_founders_as_the_manual_says_and_then_to_one_pod()
    {
        await _tenant.Install("zones.enabled=true,zones.fromNode=true,replicas=4,ring.founders=4");
        await AllReady(4);
        var steps = Manual.Commands(Page, "Removing nodes");

        await _tenant.Shell($"{WithoutContainers}\n{steps}");
        await AllReady(3);
        await _tenant.Shell($"{WithoutContainers}\nkubectl exec kv-2 -- pbm kv leave");
        await AssertRefused(_tenant.Upgrade("replicas=1"), "omits kv-1,");
        await _tenant.Shell($"{WithoutContainers}\nkubectl exec kv-1 -- pbm kv leave");
        await _tenant.Upgrade("replicas=1");

        await AllReady(1);
    }

    [Fact]
    public async Task Pods_that_have_found_no_machine_can_be_taken_back()
    {
        await _tenant.Install("replicas=4");
        await AllReady(4);
        await _tenant.Upgrade("replicas=7");
        await _cloud.Until(pods => pods.Refusals.Count() == 3, "three pods wait");

        await _tenant.Upgrade("replicas=4");

        Assert.Equal(4, (await ReadSet()).Spec.Replicas);
    }

    [Fact]
    public async Task Volumes_are_enlarged_as_the_manual_says_and_no_pod_restarts()
    {
        await _tenant.Install("persistence.size=10240Mi");
        var before = await AllReady(3);
        await _tenant.Plane.Until(
            ListClaims, claims => claims.All(claim => claim.Status.Phase == "Bound"), "the claims are bound");
        await _tenant.Upgrade("replicas=3");
        await AssertRefused(_tenant.Upgrade("persistence.size=20Gi"), "'Enlarging volumes'");
        await AssertRefused(_tenant.Upgrade("persistence.storageClass=other"), "--cascade=orphan");

        await _tenant.Shell(Manual.Commands(Page, "Enlarging volumes"));

        var set = await _tenant.Plane.Until(ReadSet, now => now.Status?.UpdatedReplicas == 3, "the pods are adopted");
        Assert.All(
            set.Spec.VolumeClaimTemplates.Concat(await ListClaims()),
            claim => Assert.Equal("20Gi", claim.Spec.Resources.Requests["storage"].ToString()));
        Assert.Equal(before.Ready.Select(pod => pod.Uid()), (await AllReady(3)).Ready.Select(pod => pod.Uid()));
    }

    public async Task InitializeAsync()
    {
        await _tenant.Create();
        await _cloud.Open();
        await _machines.Add("abca");
    }

    public Task DisposeAsync()
    {
        _tenant.Dispose();
        return Task.CompletedTask;
    }

    private static async Task AssertRefused(Task change, string reason) =>
        Assert.Contains(reason, (await Assert.ThrowsAsync<CommandExecutionException>(() => change)).Message);

    private Task<Placement> AllReady(int count) =>
        _cloud.Until(pods => pods.Ready.Count == count, $"{count} pods are ready");

    private async Task<int> WorkAndCountPods()
    {
        await AllReady(0);
        return (await _tenant.Api.CoreV1.ListNamespacedPodAsync(_tenant.Name)).Items.Count;
    }

    private Task<V1StatefulSet> ReadSet() => _tenant.Api.AppsV1.ReadNamespacedStatefulSetAsync("kv", _tenant.Name);

    private async Task<IList<V1PersistentVolumeClaim>> ListClaims() =>
        (await _tenant.Api.CoreV1.ListNamespacedPersistentVolumeClaimAsync(_tenant.Name)).Items;
}
