using KvMessages;
using KvNode.Repair.Rounds;
using KvNode.Storage;
using KvNode.Storage.Trees;

namespace KvNode.History;

/// <summary>The values that a node cannot safely bring along from another ring.</summary>
internal static class OldValues
{
    /// <summary>
    /// Finds a value that another ring may purge. Below its settled version, a ring treats a value that no owner has as
    /// deleted. That version is at least the grace behind. One step of the cutoff is left for the node's values to
    /// reach their owners.
    /// </summary>
    /// <param name="grace">Null = tombstones stay.</param>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    public static Entry? Find(IEntryTable table, TimeSpan? grace, DateTimeOffset now)
    {
        if (grace is not { } age)
            return null;
        var oldest = (now - age + Horizon.Step(age)).ToUnixTimeMilliseconds();
        using var reader = table.OpenScanner();
        using var rows = reader.Scan(DigestIndex.FirstKey, to: null);
        while (rows.Next() is { } entry)
        {
            if (entry.Version.Milliseconds < oldest && entry.IsLiveAt(now.ToUnixTimeMilliseconds()))
                return entry;
        }

        return null;
    }
}
