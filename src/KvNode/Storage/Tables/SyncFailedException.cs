namespace KvNode.Storage;

/// <summary>
/// The operating system failed to write buffered data to disk. It may have dropped the data and still report success on
/// the next sync, so continuing would treat lost data as durable.
/// </summary>
public sealed class SyncFailedException(string message) : TableStoppedException(message);
