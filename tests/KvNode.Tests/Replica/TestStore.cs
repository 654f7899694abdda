using Akka.Event;
using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Replica.Lookups;
using KvNode.Replica.Partitions;
using KvNode.Storage.Errors;
using KvNode.Storage.Scrub;
using KvNode.Storage.State;

namespace KvNode.Tests.Replica;

/// <summary>What partitions share, with the parts that a test is not about left out.</summary>
internal static class TestStore
{
    public static LocalReplica Of(IEntryState state, IActorRef? journal = null, LateRequests? late = null) => new()
    {
        State = state,
        Table = state.Table,
        Journal = journal ?? ActorRefs.Nobody,
        Progress = KvNode.Tests.Storage.Samples.Progress(),
        Barrier = JournalBarrier.OfSyncedCommits,
        Promises = new OpenPromises(),
        Claims = new Claims(new HandClock()),
        Damage = new KnownDamage(),
        ReadErrors = new ReadErrors(new KnownDamage(), TimeProvider.System, NoLogger.Instance),
        Late = late ?? new LateRequests(new HandClock()),
    };

    /// <summary>Starts what reads the rows, if the state does not load them itself.</summary>
    public static LocalReplica WithFinders(this LocalReplica store, ActorSystem system, int count = 2) =>
        store.State is DirectState direct
            ? store with { Lookups = RowFinder.Start(system, store, direct, count) }
            : store;

    /// <summary>An ordinary write, for whose answer no client waits.</summary>
    public static JournalWrite Write(Entry entry, IActorRef replica) =>
        new(entry, replica, ActorRefs.Nobody, IsShown: false, IsReplacement: false) { Recoveries = null };

    public static void Take(this IActorRef journal, JournalWrite write) =>
        journal.Tell(new JournalWrites([write]), ActorRefs.NoSender);

    /// <summary>Tells the replicas of a commit, as the journal would.</summary>
    public static void Commit(this IActorRef replicas, JournalWrite write) =>
        replicas.Tell(new CommittedWrites([write]), ActorRefs.NoSender);
}
