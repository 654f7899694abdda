using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Storage;

namespace KvNode.History;

/// <summary>Opens a node's entries in two steps, so that <see cref="RecoveredData"/> can check each.</summary>
internal interface IDataOpener
{
    /// <summary>Migrates the data if release 1.0.0 wrote it (format 2), and opens the entry table.</summary>
    /// <exception cref="IOException">The data is unusable.</exception>
    Task<IEntryTable> OpenTableAsync(RingState ring);

    /// <summary>Replays the journal into the table, and takes over the table's disposal.</summary>
    /// <exception cref="IOException">The journal is unusable, or <paramref name="progress"/> refuses it.</exception>
    Task<LocalReplica> ReplayAsync(IEntryTable table, RingState ring, JournalProgress progress);
}
