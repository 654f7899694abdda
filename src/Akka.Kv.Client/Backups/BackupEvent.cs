namespace Akka.Kv.Client.Backups;

/// <summary>What a watch delivers to a follower, which keeps a snapshot and the changes since.</summary>
internal closed record BackupEvent
{
    private BackupEvent()
    {
    }

    /// <summary>
    /// Whatever was delivered before no longer connects to what follows, so a new snapshot must begin after the next
    /// <see cref="Synced"/>. A watch without a position begins with it. The changes that follow belong to that
    /// snapshot, even those before it begins.
    /// </summary>
    public sealed record Reset : BackupEvent;

    /// <param name="Entry">Null for a deleted or expired key.</param>
    public sealed record Change(string Key, KvEntry? Entry) : BackupEvent;

    /// <summary>All changes up to here are delivered. Heartbeats are passed on too.</summary>
    /// <param name="Position">Resumes the watch.</param>
    /// <param name="Cut">Can be used only until the next event is asked for.</param>
    public sealed record Synced(string Position, BackupCut? Cut) : BackupEvent;
}
