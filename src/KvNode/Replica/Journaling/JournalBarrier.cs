using KvNode.Lifecycle;

namespace KvNode.Replica.Journaling;

/// <summary>The <see cref="IWriteBarrier"/> of a node's journal. Thread-safe.</summary>
/// <param name="trySync">Syncs the journal, and returns what <see cref="JournalProgress.Sync"/> does.</param>
internal sealed class JournalBarrier(Func<bool> trySync) : IWriteBarrier
{
    public const string NotDurable = "the journal is recovering from a failure, so recent writes may not be durable";

    /// <summary>The barrier for <c>durability = fsync</c>, where an entry is durable before it is applied.</summary>
    public static JournalBarrier OfSyncedCommits { get; } = new(() => true);

    public void AfterSync(Action save)
    {
        if (!trySync())
            throw new IOException(NotDurable);
        save();
    }
}
