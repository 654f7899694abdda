using Akka.Event;
using KvNode.Lifecycle;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Flushes the state and trims the journal when the node stops, so the next start has nothing to replay. Correctness
/// does not depend on this: whatever is not flushed in time stays in the journal.
/// </summary>
internal static class FlushOnStop
{
    /// <param name="limit">The time allowed for the flush; zero skips it.</param>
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
                node.System.Log.Warning(ReplicaEvents.FinalFlushTimedOut, limit.TotalMilliseconds);
            }
        });
    }
}
