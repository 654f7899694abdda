namespace KvNode.Storage.Sqlite;

/// <summary>
/// Finds damage in a write-ahead log before SQLite reads it. SQLite treats the first bad checksum as the end that a
/// crash left, so a flipped bit in the middle would silently discard all later writes. If valid frames follow the bad
/// one and commit another transaction, the log is damaged: no crash can cause that when each commit is synced before
/// the next begins. Damage to the last transaction cannot be told from a crash.
/// </summary>
internal static class WriteAheadLogCheck
{
    /// <param name="database">Path of a database whose every commit is synced; it need not exist.</param>
    /// <exception cref="EntryTableException">Its log is damaged.</exception>
    public static void Run(string database)
    {
        var path = database + "-wal";
        if (!File.Exists(path))
            return;
        using var log = File.OpenRead(path);
        if (FindDamage(log) is { } offset)
        {
            throw new EntryTableException(
                $"{path} is damaged at byte {offset}, and all later writes would be lost. {Remedies.Restore}");
        }
    }

    /// <returns>Where the damage begins; null when a crash may have left the log as it is.</returns>
    internal static long? FindDamage(Stream bytes)
    {
        // A new log has no frames yet.
        if (bytes.Length <= WriteAheadLog.HeaderSize)
            return null;
        var log = new WriteAheadLog(bytes);
        if (!log.HasHeader)
            return HasOnlyZeros(bytes) ? null : 0;

        var before = log.HeaderChecksum;
        var frame = 0;
        for (; frame < log.Frames && log.IsNext(frame, before); frame++)
            before = log.StoredChecksum(frame);
        return frame < log.Frames && IsInTheMiddle(log, frame, before) ? log.OffsetOf(frame) : null;
    }

    /// <summary>A log of zeros means that its first write never reached the disk.</summary>
    private static bool HasOnlyZeros(Stream bytes)
    {
        var piece = new byte[1 << 16];
        bytes.Position = 0;
        while (bytes.Read(piece) is var length and > 0)
        {
            if (piece.AsSpan(0, length).ContainsAnyExcept((byte)0))
                return false;
        }

        return true;
    }

    /// <summary>Whether a later transaction follows the bad frame, whose content or checksum may be wrong.</summary>
    private static bool IsInTheMiddle(WriteAheadLog log, int frame, LogChecksum before)
    {
        var commits = Math.Max(
            CommitsBehind(log, frame, log.StoredChecksum(frame)),
            CommitsBehind(log, frame, log.ChecksumOf(frame, before)));
        return commits > (log.IsCommit(frame) ? 0 : 1);
    }

    private static int CommitsBehind(WriteAheadLog log, int frame, LogChecksum before)
    {
        var commits = 0;
        for (var next = frame + 1; next < log.Frames && log.IsNext(next, before); next++)
        {
            before = log.StoredChecksum(next);
            commits += log.IsCommit(next) ? 1 : 0;
        }

        return commits;
    }
}
