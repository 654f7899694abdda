using KvMessages;
using KvNode.Repair.Rounds;
using KvNode.Storage;
using KvNode.Storage.Trees;

namespace KvNode.Repair;

/// <summary>The entries that a node brings along from another ring.</summary>
internal static class ForeignData
{
    /// <exception cref="IOException">The ring would purge a value, or the table cannot be read.</exception>
    public static void Check(IEntryTable table, TimeSpan? grace, DateTimeOffset now)
    {
        if (FindOld(table, grace, now) is { } entry)
        {
            throw new IOException(
                "kv.ring.join: this node's data folder belongs to another ring, and has values that are "
                + $"{Describe(entry)}. The new ring would treat them as deleted and drop them. Start the node in "
                + "its own ring, copy the values with a client, and then join with an empty folder");
        }
    }

    /// <summary>
    /// Finds a value that another ring may purge. Below its settled version, a ring treats a value that no owner has as
    /// deleted. That version is at least the grace behind. One step of the cutoff is left for the node's values to
    /// reach their owners.
    /// </summary>
    /// <param name="grace">Null = tombstones stay.</param>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    public static Entry? FindOld(IEntryTable table, TimeSpan? grace, DateTimeOffset now)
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

    /// <summary>Completes "values that are ..." with what <see cref="FindOld"/> has found.</summary>
    public static string Describe(Entry old) =>
        $"about as old as kv.tombstones.gc-grace or older, such as '{old.Key}', written "
        + $"{DateTimeOffset.FromUnixTimeMilliseconds(old.Version.Milliseconds):u}";
}
