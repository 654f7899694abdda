using k8s;
using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>A tenant's Nodes, changed as a cloud would. Each change returns once the scheduler has seen it.</summary>
internal sealed class Machines(Tenant tenant)
{
    private readonly Dictionary<string, string?> _zones = [];
    private readonly HashSet<string> _failed = [];
    private int _count;

    private ICoreV1Operations Core => tenant.Api.CoreV1;

    public string? ZoneOf(string machine) => _zones[machine];

    public bool HasFailed(string machine) => _failed.Contains(machine);

    /// <param name="zones">A letter for each machine; a hyphen for one without a zone.</param>
    /// <param name="size">Its CPUs, and its memory in GiB. A pod of the chart requests one of each.</param>
    public async Task<string[]> Add(string zones, int size = 8)
    {
        var names = new List<string>();
        foreach (var zone in zones)
            names.Add(await Create(tenant.Name, zone == '-' ? null : $"{zone}", size));
        await Settle();
        return [.. names];
    }

    public Task Cordon(IEnumerable<string> machines) => Patch(
        machines, """{"unschedulable": true, "taints": [""" + Taint("unschedulable", "NoSchedule") + "]}");

    /// <summary>Their kubelets fall silent, and they get the taints that the node controller would give them.</summary>
    public Task Fail(string[] machines)
    {
        _failed.UnionWith(machines);
        var taints = $"{Taint("unreachable", "NoSchedule")}, {Taint("unreachable", "NoExecute")}";
        return Patch(machines, $$"""{"taints": [{{taints}}]}""");
    }

    private static string Taint(string key, string effect) =>
        $$"""{"key": "node.kubernetes.io/{{key}}", "effect": "{{effect}}"}""";

    private async Task Patch(IEnumerable<string> machines, string spec)
    {
        foreach (var machine in machines)
            await Core.PatchNodeAsync(Tenant.Patch($$"""{"spec": {{spec}} }"""), machine);
        await Settle();
    }

    private async Task<string> Create(string owner, string? zone, int size)
    {
        var name = $"{tenant.Name}-{_count++}";
        var labels = new Dictionary<string, string> { ["kubernetes.io/hostname"] = name, ["tenant"] = owner };
        if (zone is not null)
            labels["topology.kubernetes.io/zone"] = zone;
        var room = new Dictionary<string, ResourceQuantity>
        {
            ["cpu"] = new($"{size}"),
            ["memory"] = new($"{size}Gi"),
            ["pods"] = new("100"),
        };
        await Core.CreateNodeAsync(
            new() { Metadata = new() { Name = name, Labels = labels }, Status = new() { Capacity = room } });
        _zones[name] = zone;
        return name;
    }

    /// <summary>The scheduler learns of Nodes in order: once it uses a further one, it knows all before.</summary>
    private async Task Settle()
    {
        var marker = await Create(owner: "none", zone: null, size: 1);
        var pod = KubernetesYaml.Deserialize<V1Pod>($$"""
            metadata: {name: {{marker}} }
            spec:
              nodeSelector: {kubernetes.io/hostname: {{marker}} }
              containers: [{name: marker, image: none}]
            """);
        await Core.CreateNamespacedPodAsync(pod, "default");
        await tenant.Plane.Until(
            async () => (await Core.ReadNamespacedPodAsync(marker, "default")).Spec.NodeName,
            machine => machine is not null, "the scheduler uses a new Node");
    }
}
