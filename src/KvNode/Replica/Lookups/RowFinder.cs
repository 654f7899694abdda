using KvMessages.Repair;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.Errors;
using KvNode.Storage.State;

namespace KvNode.Replica.Lookups;

/// <summary>
/// Reads the rows for the lookups in a <see cref="LookupQueue"/>. It has its own thread, so a disk that hangs holds up
/// neither the replicas nor the thread pool.
/// </summary>
internal sealed class RowFinder(LookupQueue queue, DirectState state, OpenPromises promises, JournalProgress progress)
    : UntypedActor
{
    public const string NamePrefix = "row-finder-";

    /// <param name="count">The most lookups that wait for the disk at the same time.</param>
    public static LookupQueue Start(IActorRefFactory parent, LocalReplica store, DirectState state, int count)
    {
        var queue = new LookupQueue(store.Late);
        var props = Props.Create(() => new RowFinder(queue, state, store.Promises, store.Progress))
            .WithDispatcher(StorageDispatchers.Blocking);
        for (var number = 0; number < count; number++)
            queue.AddFinder(parent.ActorOf(props, $"{NamePrefix}{number}"));
        return queue;
    }

    protected override void PostRestart(Exception reason) => queue.AddFinder(Self);

    protected override void OnReceive(object message)
    {
        if (message is not Wake)
        {
            Unhandled(message);
            return;
        }

        for (var hasWoken = true; queue.Next(Self, hasWoken) is { } lookup; hasWoken = false)
            queue.Run(lookup, Find);
    }

    private FoundRow Find(DiskLookup lookup)
    {
        var recoveries = progress.Recoveries;
        // In this order: a promise is closed only when the state has the entry that closes it.
        var promise = promises.Of(lookup.Key)?.Ballot ?? Version.None;
        try
        {
            return new FoundRow(recoveries, promise) { Entry = state.Find(lookup.Key) };
        }
        catch (Exception e)
        {
            // A custom table may throw anything.
            return Explain(new FoundRow(recoveries, promise) { Failure = e }, lookup);
        }
    }

    private FoundRow Explain(FoundRow failed, DiskLookup lookup)
    {
        if (!ReadErrors.IsDamage(failed.Failure!) || !lookup.Requests.Any(one => one.Request is PurgeReplica))
            return failed;
        try
        {
            return failed with { DamagedVersion = state.Index.DigestOf(lookup.Key)?.Version };
        }
        catch (Exception e)
        {
            return failed with { Failure = e };
        }
    }

    internal sealed record Wake;
}
