using Akka.Actor;
using Akka.Event;
using KvNode.Lifecycle;

namespace KvNode.Replica;

/// <summary>
/// A node that stops flushes its state and trims its journal, so that it has nothing to replay when it starts. What it
/// does not get done in time stays in the journal: nothing depends on it.
/// </summary>
internal static class FlushOnStop
{
    /// <param name="limit">Zero = leave it all to the next start.</param>
    public static void Register(NodeContext node, IActorRef journal, TimeSpan limit)
    {
        if (limit == TimeSpan.Zero)
            return;
        node.Stop.Add(StopPhase.Flush, "flush", limit, async () =>
        {
            try
            {
                await journal.Ask<FlushDone>(new FlushNow(), limit);
            }
            catch (AskTimeoutException)
            {
                node.System.Log.Warning(
                    "not all was flushed within {0} ms: the next start replays the rest from the journal",
                    limit.TotalMilliseconds);
            }
        });
    }
}
