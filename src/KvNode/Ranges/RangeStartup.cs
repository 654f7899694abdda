using KvNode.Lifecycle;
using KvNode.Replica;

namespace KvNode.Ranges;

/// <summary>Starts this node's range readers. Read <see cref="RangeCoordinator"/> next.</summary>
internal static class RangeStartup
{
    /// <returns>What ranges are read from, and the actor that answers other nodes' ranges.</returns>
    public static (RangeSource Source, IActorRef Pages) Start(
        NodeContext node, RangeSettings settings, LocalReplica entries)
    {
        var readers = new ReaderPool(entries.State.Table, capacity: 2 * settings.Threads);
        node.System.RegisterOnTermination(readers.Dispose);
        var slow = new SlowSources();
        var source = new RangeSource
        {
            Readers = readers,
            Late = entries.Late,
            Settings = settings,
            Limits = node.Limits,
            Slow = slow,
            Rechecker = node.System.ActorOf(Rechecker.Props(slow, settings.PageTimeout), Rechecker.Name),
        };
        return (source, node.System.ActorOf(PageServer.Props(source), PageServer.Name));
    }
}
