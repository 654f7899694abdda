namespace KvNode.Replica.Partitions;

/// <summary>
/// Has a replica check the requests that wait for the key's promise: it may be dropped, or their deadlines may have
/// passed. There is no answer.
/// </summary>
internal sealed record ServeWaiting(Key Key);
