using Akka.Persistence;

namespace Simulator;

/// <summary>A snapshot in the store.</summary>
internal sealed record StoredSnapshot(SnapshotMetadata Metadata, StoredPayload Payload)
{
    public bool Fits(SnapshotSelectionCriteria criteria) =>
        Metadata.SequenceNr >= criteria.MinSequenceNr
        && Metadata.SequenceNr <= criteria.MaxSequenceNr
        && Metadata.Timestamp >= (criteria.MinTimestamp ?? DateTime.MinValue)
        && Metadata.Timestamp <= criteria.MaxTimeStamp;
}
