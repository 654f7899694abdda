namespace KvMessages.Repair;

/// <summary>The root of a partition's hash tree on one node. All fields are 0 for an empty partition.</summary>
/// <param name="Hash">The XOR of the buckets' hashes.</param>
/// <param name="Entries">Values and tombstones.</param>
/// <param name="Bytes">The sum of the lengths of keys and values.</param>
public readonly record struct TreeRoot(ulong Hash, long Entries, long Tombstones, long Bytes);
