using Akka.Actor;
using KvNode.Replica;
using KvNode.Settings;

namespace KvNode.Ranges;

/// <summary>Starts what serves ranges from a node's entries; it ends with the actor system.</summary>
internal static class RangeHost
{
    public static RangeSource Start(ActorSystem system, LocalReplica entries, RangeSettings settings)
    {
        var readers = new ReaderPool(entries.State.Table, capacity: 2 * settings.Threads);
        system.RegisterOnTermination(readers.Dispose);
        var store = new RangeSource
        {
            Readers = readers,
            Late = entries.Late,
            Guard = entries.Guard,
            Settings = settings,
        };
        system.ActorOf(PageServer.Props(store), PageServer.Name);
        return store;
    }
}
