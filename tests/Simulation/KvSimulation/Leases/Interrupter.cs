using KvHistory;

namespace KvSimulation.Leases;

/// <summary>Lets an <see cref="Interruption"/> happen, and ends it when its time is over.</summary>
internal sealed class Interrupter(SimulationWorld world, Cluster cluster, History history)
{
    public void Begin(Interruption one)
    {
        history.Add(new Fault(world.Ticks, one.ToString()));
        world.After(one.Length, () => history.Add(new Event(world.Ticks, $"over: {one}")));
        var nodes = one.Nodes.Select(node => cluster.Machines[node].Hardware).ToList();
        var others = cluster.Machines.Select(machine => machine.Hardware).Except(nodes).ToList();
        if (one.Kind == InterruptionKind.HeldLinks)
        {
            var links = nodes.SelectMany(to => others.Select(from => world.Network.Link(from, to))).ToList();
            links.ForEach(link => link.Block());
            world.After(one.Length, () => links.ForEach(link => link.Unblock()));
            return;
        }

        var share = others.Count == 0 ? "all nodes" : nodes.Count > others.Count ? "most nodes" : "one node";
        cluster.Reached.Add($"leases: {one.Kind.ToString().ToLowerInvariant()} of {share}");
        nodes.ForEach(node => node.Pause());
        world.After(one.Length, () => nodes.ForEach(node => Resume(node, one)));
        if (!one.IsLong)
            return;
        world.After(Interruption.Edge, () => others.ForEach(node => node.Pause()));
        world.After(one.Length - Interruption.Edge, () => others.ForEach(node => node.Resume()));
    }

    private void Resume(SimulatedNode node, Interruption one)
    {
        if (one.StopsClocks)
            node.Clock.Omit(one.Length);
        if (one.Kind == InterruptionKind.Standstill)
        {
            node.Clock.Jump(-one.Length);
            world.After(one.Correction, () =>
            {
                history.Add(new Event(world.Ticks, $"the wall clock of {node.Name} is corrected"));
                node.Clock.Jump(one.Length);
            });
        }

        node.Resume();
    }
}
