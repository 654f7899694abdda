using Akka.Event;
using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;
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

    /// <summary>An ordinary write, for whose answer no client waits.</summary>
    public static JournalWrite Write(Entry entry, IActorRef replica) =>
        new(entry, replica, ActorRefs.Nobody, IsShown: false, IsReplacement: false) { Recoveries = null };
}
