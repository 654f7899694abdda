using System.CommandLine;
using KvNode.Replica;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>
/// The list of a node's commands. A command uses the node's parts only when it runs, so the manual is generated from
/// this list without a node.
/// </summary>
internal static class NodePalettes
{
    /// <param name="connections">The node's <see cref="RemoteConnections"/>.</param>
    /// <param name="cluster">Null when the cluster is turned off.</param>
    public static List<Command> Create(
        KvSources store, MoveSources moves, LocalReplica entries, RingSampling sampling, ActorSystem system,
        IActorRef connections, ClusterPalette? cluster)
    {
        var kv = new KvPalette(store).Create();
        Command[] more =
        [
            .. new MemberCommands(moves).Create(), new ZonesCommand(moves).Create(), new PlanCommand(moves).Create(),
            .. new MoveCommands(moves).Create(), new CanStopCommand(moves).Create(),
            new AcceptLossCommand(moves, entries).Create(), new TopCommand(sampling).Create(),
            new SlowCommand(sampling).Create(),
        ];
        foreach (var command in more)
            kv.Add(command);
        List<Command> palettes = [kv, new ActorPalette(system).Create(), RemotePalette.Create(connections)];
        if (cluster is not null)
            palettes.Add(cluster.Create());
        return palettes;
    }
}
