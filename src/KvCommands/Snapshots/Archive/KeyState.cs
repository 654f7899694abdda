using KvCommands.Bulk.Import;

namespace KvCommands.Snapshots.Archive;

/// <summary>One row of a key's history.</summary>
/// <param name="UndoAt">The last point before the key got this state; null if the archive has none.</param>
internal sealed record KeyState(Change Change, DateTimeOffset? UndoAt)
{
    /// <summary>A later expiry is no news, or the renewals of a lease would hide its holders.</summary>
    public static bool IsRepeat(Change newer, Change older) => newer.Value is null || older.Value is null
        ? newer.Value == older.Value
        : newer.Value.AsSpan().SequenceEqual(older.Value) && Differences.IsKept(older.ExpiresAt, newer.ExpiresAt);
}
