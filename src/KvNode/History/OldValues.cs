using KvNode.Repair.Rounds;
using KvNode.Storage;
using KvNode.Storage.Trees;

namespace KvNode.History;

/// <summary>The values that a node cannot safely bring along from another ring.</summary>
internal static class OldValues
{
    /// <summary>
    /// Finds a live value that is old enough for another ring to purge it. A ring treats a value as deleted if no owner
    /// has it and it is below the GC watermark, which is at least the grace old. A value counts as old from nine tenths
    /// of the grace on (one <see cref="Horizon.Step"/> earlier), because it needs time to reach its owners.
    /// </summary>
    /// <param name="grace"><c>kv.tombstones.gc-grace</c>; null if tombstones are never collected.</param>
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
