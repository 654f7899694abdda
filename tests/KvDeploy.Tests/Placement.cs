using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>Where a tenant's pods were at one moment.</summary>
internal sealed class Placement(IList<V1Pod> pods, Machines machines)
{
    public IList<V1Pod> Ready { get; } =
        [.. pods.Where(pod => pod.Status.Phase == "Running" && pod.DeletionTimestamp() is null)];

    /// <summary>The zone of each ready pod, in the order of the pods' names.</summary>
    public string Zones => string.Concat(Ready.Select(pod => machines.ZoneOf(pod.Spec.NodeName) ?? "-"));

    /// <summary>The same, sorted.</summary>
    public string Spread => string.Concat(Zones.Order());

    /// <summary>What the scheduler says about the pods that fit nowhere.</summary>
    public IEnumerable<string> Refusals =>
        from pod in pods
        from condition in pod.Status.Conditions ?? []
        where condition.Reason == "Unschedulable"
        select $"{pod.Name()}: {condition.Message}";

    public IList<V1Pod> ReadyOn(string[] some) => [.. Ready.Where(pod => some.Contains(pod.Spec.NodeName))];

    public override string ToString() =>
        string.Join("; ", Ready.Select(pod => $"{pod.Name()} on {pod.Spec.NodeName}").Concat(Refusals));
}
