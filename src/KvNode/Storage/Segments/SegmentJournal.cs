using System.Collections.Immutable;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Journal;
using KvNode.Lifecycle;
using KvNode.Runtime;
using KvNode.Storage.Journals;

namespace KvNode.Storage.Segments;

/// <summary>
/// The Akka.Persistence plugin over the node's <see cref="SegmentLog"/>. It serves one persistent actor, whose events
/// are single groups of entries.
/// </summary>
internal sealed class SegmentJournal : AsyncWriteJournal
{
    private readonly SegmentLog _log = (SegmentLog)JournalSetup.StoreOf(Context.System)!;
    private readonly NodeLoops _loops = NodeLoops.Of(Context.System);

    /// <summary>Each call continues the one before, so a recovery cannot miss a write that has timed out.</summary>
    private Task _lastCall = Task.CompletedTask;

    /// <summary>Makes this the journal of an actor system.</summary>
    public static Config Choice { get; } =
        ConfigurationFactory.ParseString("akka.persistence.journal.plugin = akka.persistence.journal.segments");

    public override Task<long> ReadHighestSequenceNrAsync(
        string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        Queue(() => _log.Highest(persistenceId), cancellationToken);

    /// <summary>Akka calls it once it has read the highest number, on any thread, which may be the actor's.</summary>
    public override async Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max,
        Action<IPersistentRepresentation> recoveryCallback)
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        var left = max;
        _log.Replay(persistenceId, (number, group) =>
        {
            if (number >= fromSequenceNr && number <= toSequenceNr && left-- > 0)
                recoveryCallback(new Persistent(group, number, persistenceId));
        });
    }

    /// <returns>Null, which rejects no write.</returns>
    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken) => Queue<IImmutableList<Exception>>(
        () =>
        {
            foreach (var write in messages)
            {
                var only = ((IImmutableList<IPersistentRepresentation>)write.Payload).Single();
                _log.Append(only.PersistenceId, only.SequenceNr, (EntryGroup)only.Payload);
            }

            return null!;
        },
        cancellationToken);

    protected override Task DeleteMessagesToAsync(
        string persistenceId, long toSequenceNr, CancellationToken cancellationToken) => Queue(
        () =>
        {
            _log.Trim(persistenceId, toSequenceNr);
            return true;
        },
        cancellationToken);

    /// <summary>Akka restarts the plugin, which then never answers the writes that were under way.</summary>
    protected override void PreRestart(Exception reason, object message)
    {
        Supervisor.Of(Context.System)?.End(this, reason);
        base.PreRestart(reason, message);
    }

    /// <summary>The log blocks on the disk, so it is not called in the actor's turn.</summary>
    private Task<T> Queue<T>(Func<T> call, CancellationToken cancellationToken)
    {
        var queued = JournalThreads.WriteAfter(_loops, _lastCall, call, cancellationToken);
        _lastCall = queued;
        return queued;
    }
}
