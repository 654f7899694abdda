using KvNode.Lifecycle;
using KvNode.Requests;

namespace KvNode.Watches;

/// <summary>Starts the <see cref="WatchHub"/>; read that next.</summary>
internal static class WatchStartup
{
    public static IActorRef Start(
        NodeContext node, Replication replication, WatchLimits limits, Action<ViewRequest, IActorRef> startView)
    {
        var metrics = new WatchMetrics(node.Meter);
        var hub = node.System.ActorOf(
            Props.Create(() => new WatchHub(node, replication, limits, metrics, startView)), WatchHub.Name);
        // Otherwise HTTP would wait for the watches until its drain times out.
        node.Stop.Add(StopPhase.Announce, WatchHub.Name, TimeSpan.Zero, () =>
        {
            hub.Tell(new WatchHub.NodeStopping(), ActorRefs.NoSender);
            return Task.CompletedTask;
        });
        return hub;
    }
}
