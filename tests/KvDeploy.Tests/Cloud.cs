using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>
/// Stands in for a tenant's kubelets, and for a provisioner of volumes that stay in one zone. They work while a test
/// waits. No container runs: a pod is ready as soon as it has a machine.
/// </summary>
internal sealed class Cloud(Tenant tenant, Machines machines)
{
    private readonly HashSet<string> _provisioned = [];

    private ICoreV1Operations Core => tenant.Api.CoreV1;

    public Task Open() => tenant.Api.StorageV1.CreateStorageClassAsync(new()
    {
        Metadata = new() { Name = tenant.Name },
        Provisioner = "tests.example/zonal",
        VolumeBindingMode = "WaitForFirstConsumer",
        AllowVolumeExpansion = true,
    });

    public Task<Placement> Until(Func<Placement, bool> condition, string what) =>
        tenant.Plane.Until(Work, condition, what);

    /// <summary>Deletes a pod, and waits until its successor is ready.</summary>
    public async Task<Placement> Restart(string pod)
    {
        var old = await Core.DeleteNamespacedPodAsync(pod, tenant.Name);
        return await Until(
            pods => pods.Ready.Any(one => one.Name() == pod && one.Uid() != old.Uid()), $"{pod} returns");
    }

    /// <returns>False if the disruption budget refuses it.</returns>
    public async Task<bool> TryEvict(string pod)
    {
        try
        {
            await Core.CreateNamespacedPodEvictionAsync(new() { Metadata = new() { Name = pod } }, pod, tenant.Name);
            return true;
        }
        catch (HttpOperationException e) when (e.Response.StatusCode == HttpStatusCode.TooManyRequests)
        {
            return false;
        }
    }

    /// <summary>Removes a pod without waiting for its kubelet.</summary>
    public async Task Remove(V1Pod pod)
    {
        var options = new V1DeleteOptions { GracePeriodSeconds = 0, Preconditions = new() { Uid = pod.Uid() } };
        await UnlessReplaced(Core.DeleteNamespacedPodAsync(pod.Name(), tenant.Name, options));
    }

    /// <summary>The StatefulSet's controller may replace a pod at any time.</summary>
    private static async Task UnlessReplaced(Task change)
    {
        try
        {
            await change;
        }
        catch (HttpOperationException e)
            when (e.Response.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Conflict)
        {
            // The next round sees its successor.
        }
    }

    private async Task<Placement> Work()
    {
        var pods = (await Core.ListNamespacedPodAsync(tenant.Name)).Items;
        foreach (var pod in pods.Where(pod => pod.Spec.NodeName is { } machine && !machines.HasFailed(machine)))
        {
            if (pod.DeletionTimestamp() is not null)
                await Remove(pod);
            else if (pod.Status.Phase == "Pending")
                await Start(pod);
        }

        if (pods.Any(pod => pod.Spec.NodeName is null))
            await Provision();
        return new(pods, machines);
    }

    private Task Start(V1Pod pod) => UnlessReplaced(Core.PatchNamespacedPodStatusAsync(
        Tenant.Patch($$"""
            {
              "metadata": {"resourceVersion": "{{pod.ResourceVersion()}}"},
              "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
            }
            """),
        pod.Name(), tenant.Name));

    private async Task Provision()
    {
        foreach (var claim in (await Core.ListNamespacedPersistentVolumeClaimAsync(tenant.Name)).Items)
        {
            var machine = claim.GetAnnotation("volume.kubernetes.io/selected-node");
            if (machine is not null && _provisioned.Add(claim.Uid()))
                await Core.CreatePersistentVolumeAsync(VolumeFor(claim, machines.ZoneOf(machine)));
        }
    }

    private V1PersistentVolume VolumeFor(V1PersistentVolumeClaim claim, string? zone) =>
        KubernetesYaml.Deserialize<V1PersistentVolume>($$"""
            metadata: {name: volume-{{claim.Uid()}} }
            spec:
              claimRef: {namespace: {{tenant.Name}}, name: {{claim.Name()}}, uid: "{{claim.Uid()}}"}
              storageClassName: {{tenant.Name}}
              accessModes: [ReadWriteOnce]
              capacity: {storage: 1Ti}
              csi: {driver: tests.example, volumeHandle: "{{claim.Uid()}}"}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                    - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: ["{{zone}}"]}]
            """);
}
