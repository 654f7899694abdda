using Akka.Actor;
using Akka.Event;
using KvNode.Clock;
using KvNode.Logging;
using KvNode.Membership;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Settings;
using KvNode.Storage;

namespace KvNode.Hosting;

/// <summary>Starts a node's clock; it ends with the actor system.</summary>
internal static class ClockHost
{
    /// <exception cref="IOException">The ceiling cannot be read.</exception>
    /// <exception cref="InvalidDataException">A file of the clock is damaged.</exception>
    public static HybridClock Open(
        ActorSystem system, NodeSettings settings, INodeStorage storage, RingStart start, TimeProvider time)
    {
        var clock = new HybridClock(
            time, storage.OpenCeiling(), start.Self.Ordinal, settings.Clock, storage.OpenLone());
        if (start.Ring.Members.Length == 1)
            clock.Comparison = ClockComparison.Alone;
        system.RegisterOnTermination(clock.Dispose);
        return clock;
    }

    /// <summary>Also without the file of its ceiling the clock repeats no version that is stored here.</summary>
    public static void BeginAbove(Version highest, HybridClock clock, ActorSystem system)
    {
        if (!clock.Observe(highest))
            system.Log.Warning(LogTexts.EntriesAhead, DateTimeOffset.FromUnixTimeMilliseconds(highest.Milliseconds));
    }

    /// <summary>Why this node asks another one for nothing, whatever that one's health; null = it does.</summary>
    public static string? WhyApart(HybridClock clock) => !clock.IsApart ? null
        : clock.Comparison.IsMade ? "what this node has written alone has to get its time first"
        : NotAsked.NobodyHeard.Reason;

    /// <summary>Gives what the node writes before it hears another one its time, as soon as that is known.</summary>
    public static void TimeLoneWrites(ActorSystem system, IActorRef replicas, LocalReplica store, Replication shared) =>
        system.ActorOf(
            Props.Create(() => new LoneRestamper(store.State.Table, replicas, shared.Clock, shared.Lone))
                .WithDispatcher(LocalReplica.Dispatcher),
            LoneRestamper.Name);
}
