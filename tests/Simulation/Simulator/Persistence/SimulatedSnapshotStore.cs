using Akka.Persistence;
using Akka.Persistence.Snapshot;

namespace Simulator;

/// <summary>The snapshot store of a simulated system, in the groups of its journal.</summary>
internal sealed class SimulatedSnapshotStore : SnapshotStore
{
    private readonly SimulatedStore _store = SimulatedStore.Get(Context.System);

    protected override async Task<SelectedSnapshot?> LoadAsync(
        string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken)
    {
        var found = await _store.ReadAsync(state => state.Snapshot(persistenceId, criteria)).ConfigureAwait(false);
        return found is null ? null : new SelectedSnapshot(found.Metadata, found.Payload.Read(_store.System));
    }

    protected override Task SaveAsync(
        SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        var payload = StoredPayload.Of(snapshot, _store.System);
        _store.Record(payload);
        var stored = new StoredSnapshot(metadata, payload);
        return _store.CommitAsync(state => state.Save(stored));
    }

    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken) =>
        _store.CommitAsync(state => state.DeleteSnapshots(metadata.PersistenceId, stored =>
            stored.Metadata.SequenceNr == metadata.SequenceNr
            && (metadata.Timestamp == DateTime.MinValue || stored.Metadata.Timestamp == metadata.Timestamp)));

    protected override Task DeleteAsync(
        string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) =>
        _store.CommitAsync(state => state.DeleteSnapshots(persistenceId, stored => stored.Fits(criteria)));
}
