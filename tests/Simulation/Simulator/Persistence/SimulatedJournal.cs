using System.Collections.Immutable;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace Simulator;

/// <summary>The journal of a simulated system, on its node's disk.</summary>
internal sealed class SimulatedJournal : AsyncWriteJournal
{
    private readonly SimulatedStore _store = SimulatedStore.Get(Context.System);
    private readonly IScheduler _clock = Context.System.Scheduler;

    /// <inheritdoc/>
    public override Task<long> ReadHighestSequenceNrAsync(
        string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        _store.ReadAsync(state => state.Highest(persistenceId));

    /// <inheritdoc/>
    public override async Task ReplayMessagesAsync(
        IActorContext context,
        string persistenceId,
        long fromSequenceNr,
        long toSequenceNr,
        long max,
        Action<IPersistentRepresentation> recoveryCallback)
    {
        var events = await _store.ReadAsync(state => state.Events(persistenceId, fromSequenceNr, toSequenceNr, max))
            .ConfigureAwait(false);
        foreach (var stored in events)
            recoveryCallback(new Persistent(
                stored.Payload.Read(_store.System),
                stored.SequenceNr,
                persistenceId,
                writerGuid: stored.WriterUuid,
                timestamp: stored.Created.ToUnixTimeMilliseconds()));
    }

    protected override async Task<IImmutableList<Exception?>?> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        var events = new WrittenEvents(_store, _clock.Now);
        foreach (var write in messages)
            events.Add(write);
        await _store.CommitAsync(events.Conflict, events.Write).ConfigureAwait(false);
        return events.Rejections;
    }

    protected override Task DeleteMessagesToAsync(
        string persistenceId, long toSequenceNr, CancellationToken cancellationToken) =>
        _store.CommitAsync(state => state.DeleteEvents(persistenceId, toSequenceNr));
}
