namespace KvMessages.Replica;

/// <summary>
/// What a node has left out of a page, as its <see cref="ScanFilter"/> allows. The numbers are indexes of the page's
/// entries.
/// </summary>
/// <param name="Runs">Dead entries, and no others, are left out between each of these and the one before.</param>
/// <param name="Partitions">Includes the partitions of all those dead entries.</param>
/// <param name="Cuts">After each of these, the rest of its folder is left out unread.</param>
internal sealed record Omissions(IReadOnlyList<int> Runs, PartitionSet Partitions, IReadOnlyList<int> Cuts);
