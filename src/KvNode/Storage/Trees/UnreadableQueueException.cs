namespace KvNode.Storage.Trees;

/// <summary>An <see cref="IDigestStore.Drain"/> has failed in a read, without damage, and not in a write.</summary>
internal sealed class UnreadableQueueException(EntryTableException cause) : EntryTableException(cause.Message, cause);
