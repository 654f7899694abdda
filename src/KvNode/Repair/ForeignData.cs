using KvMessages;
using KvNode.Repair.Rounds;
using KvNode.Storage;
using KvNode.Storage.Trees;

namespace KvNode.Repair;

/// <summary>The entries that a node brings along from another ring.</summary>
internal static class ForeignData
{
    /// <summary>
    /// Below its settled version, a ring takes a value that no owner has for a deleted one, and purges it. That version
    /// is at least the grace behind. One step of the floor is left for the node's values to reach their owners.
    /// </summary>
    /// <param name="grace">Null = tombstones stay.</param>
    /// <exception cref="IOException">The ring would purge a value, or the table cannot be read.</exception>
    public static void Check(IEntryTable table, TimeSpan? grace, DateTimeOffset now)
    {
        if (grace is not { } age)
            return;
        var oldest = (now - age + Horizon.Step(age)).ToUnixTimeMilliseconds();
        using var reader = table.OpenScanner();
        using var rows = reader.Scan(StampIndex.FirstKey, to: null);
        while (rows.Next() is { } entry)
        {
            if (entry.Version.Milliseconds < oldest && entry.IsLiveAt(now.ToUnixTimeMilliseconds()))
                throw TooOld(entry);
        }
    }

    private static IOException TooOld(Entry entry) => new(
        "kv.ring.join: this node's data folder belongs to another ring, and has values that are about as old as "
        + $"kv.tombstones.gc-grace or older, such as '{entry.Key}' of "
        + $"{DateTimeOffset.FromUnixTimeMilliseconds(entry.Version.Milliseconds):u}. The ring to join would take them "
        + "for deleted, and drop them. Start the node in its own ring, copy them through a client, and then join with "
        + "an empty folder");
}
