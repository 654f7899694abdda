using System.Collections.Immutable;
using Akka.Persistence;

namespace Simulator;

/// <summary>The events of some atomic writes, without those writes that no serializer can turn into bytes.</summary>
internal sealed class WrittenEvents(SimulatedStore store, DateTimeOffset now)
{
    private readonly List<StoredEvent> _events = [];
    private readonly List<Exception?> _results = [];

    /// <summary>For each write null or why it is rejected; null if none is.</summary>
    public IImmutableList<Exception?>? Rejections =>
        _results.Exists(static result => result is not null) ? _results.ToImmutableList() : null;

    /// <summary>Adds all events of a write, or none.</summary>
    public void Add(AtomicWrite write)
    {
        var before = _events.Count;
        try
        {
            foreach (var each in (IImmutableList<IPersistentRepresentation>)write.Payload)
                _events.Add(Store(each));
            _results.Add(null);
        }
        catch (Exception reason)
        {
            _events.RemoveRange(before, _events.Count - before);
            _results.Add(reason);
        }
    }

    /// <summary>Why a state cannot take them, or null.</summary>
    public InvalidOperationException? Conflict(PersistedState state) =>
        _events.Find(@event => state.HasEvent(@event.PersistenceId, @event.SequenceNr)) is { } taken
            ? new InvalidOperationException(
                $"the journal already holds event {taken.SequenceNr} of '{taken.PersistenceId}': another writer uses "
                + "this persistence id")
            : Gap(state);

    public void Write(PersistedState state)
    {
        foreach (var @event in _events)
            state.Add(@event);
    }

    private InvalidOperationException? Gap(PersistedState state) =>
        store.Conditions.RefusesGaps && _events is [var first, ..]
        && first.SequenceNr > state.Highest(first.PersistenceId) + 1
            ? new InvalidOperationException($"the journal has lost event {first.SequenceNr - 1} (simulated)")
            : null;

    private StoredEvent Store(IPersistentRepresentation persistent)
    {
        var payload = StoredPayload.Of(persistent.Payload, store.System);
        store.Record(payload);
        store.Charge(persistent.Payload, payload);
        return new StoredEvent(persistent.PersistenceId, persistent.SequenceNr, now, payload, persistent.WriterGuid);
    }
}
