using Akka.Actor;
using Akka.Event;
using Akka.Persistence;
using KvNode.Clock;
using KvNode.Logging;
using KvNode.Replica;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Storage.Buffered;
using KvNode.Storage.Scrub;
using KvNode.Takeover;
using KvNode.Telemetry;

namespace KvNode.Hosting;

/// <summary>Starts what keeps a node's entries; it ends with the actor system.</summary>
internal static class EntryStoreHost
{
    /// <summary>Done when the journal is read.</summary>
    /// <exception cref="IOException">The state or the journal is of no use; the message says what to do.</exception>
    public static async Task<LocalReplica> StartAsync(
        ActorSystem system, INodeStorage storage, StorageSettings settings, TimeProvider time)
    {
        if (storage is FolderStorage folder)
            folder.Log = system.Log;
        if (storage is FolderStorage { Folder.IsFormer: false })
            BeginJournal(system);
        var table = await FormerData.OpenTableAsync(system, storage, settings, time);
        system.RegisterOnTermination(table.Dispose);
        var damage = new KnownDamage { Lost = table.LostRanges };
        if (damage.Lost > 0)
            system.Log.Error(LogTexts.StateIncomplete, table.Place, damage.Lost);
        IEntryState state = table is IDirectTable direct
            // One half of what may be in memory is filled while the other is flushed.
            ? new DirectState(direct, settings.MemtableSize / 2, settings.EntryCache)
            : BufferedStateHost.Start(system, table, damage, settings, storage.SyncJournal);
        var meter = NodeMeter.Of(system);
        var plan = new JournalPlan(state, settings, time)
        {
            Flushes = meter.Flushes,
            Commits = meter.Commits,
            Committed = meter.Committed,
        };
        var recovered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var journal = system.ActorOf(Props.Create(() => new Journal(plan, recovered)), Journal.Name);
        await recovered.Task;
        return new LocalReplica
        {
            State = state,
            Table = table,
            Journal = journal,
            Damage = damage,
            Late = new LateRequests(system.Scheduler),
        };
    }

    /// <summary>The journal's plugin opens its database while the state is opened.</summary>
    private static void BeginJournal(ActorSystem system) => Persistence.Instance.Apply(system).JournalFor(null);

    public static void StartUpkeep(
        ActorSystem system, IActorRef replicas, LocalReplica store, NodeSettings settings, HybridClock clock,
        TimeProvider time)
    {
        system.ActorOf(
            Props.Create(() => new Sweeper(store.State.Table, replicas, settings, clock))
                .WithDispatcher(LocalReplica.Dispatcher),
            Sweeper.Name);
        if (settings.Storage.ScrubInterval is not null)
        {
            system.ActorOf(
                Scrubber.Props(new ScrubberPlan(store.Table, store.Damage, settings.Storage, time)),
                Scrubber.Name);
        }
    }
}
