using KvCommands.Tests.Model.Store;

namespace KvCommands.Tests.Model.Checks;

/// <summary>Judges the removal of a snapshot, when the first of its files is about to go.</summary>
internal sealed class RetentionCheck(Ledger ledger, SnapshotRetention limits)
{
    /// <param name="listedAt">A second follower may add points after the command has made its plan.</param>
    /// <returns>Null if the limits let it go, or it could not be restored anyway.</returns>
    public string? FindLoss(string id, DateTimeOffset listedAt, DateTimeOffset now)
    {
        var intact = ledger.All.Where(ledger.IsIntact).Where(backup => backup.Point is not null || !backup.IsFollowed)
            .ToList();
        var own = intact.FindAll(backup => backup.Id == id && backup.StoredAt < listedAt);
        if (own.MaxBy(TimeOf) is not { } lost)
            return null;

        var later = intact.FindAll(backup =>
            backup.Id != id && backup.IsFollowed == lost.IsFollowed && TimeOf(backup) >= lost.CompleteUntil);
        var windowStart = now - limits.KeepFor;
        return lost switch
        {
            _ when limits.KeepsAll => $"{lost} goes, although there is no limit",
            _ when later.Count == 0 => $"{lost} goes, although nothing newer can be restored",
            _ when TimeOf(lost) > windowStart => $"{lost} goes, although it is younger than {limits.KeepFor}",
            _ when windowStart is not null && !later.Exists(backup => TimeOf(backup) <= windowStart) =>
                $"{lost} goes, although it is the last state from before the window",
            _ when own.Exists(backup => IsBeforeDrop(backup, now)) =>
                $"{lost} goes, although a sharp drop has followed",
            { IsFollowed: false } when later.Count < limits.Keep => $"{lost} goes, although it is among the newest",
            _ => null,
        };
    }

    private static DateTimeOffset TimeOf(Backup backup) => backup.Point ?? backup.CompleteUntil;

    /// <summary>Any of the later snapshots may have been the newest when the command made its plan.</summary>
    private bool IsBeforeDrop(Backup old, DateTimeOffset now)
    {
        var entries = old.Entries.Values.Count(held => !(old.IsFollowed && held.ExpiresAt <= now));
        return ledger.All
            .Where(backup => backup.IsFollowed == old.IsFollowed && string.CompareOrdinal(backup.Id, old.Id) > 0)
            .All(backup => entries > 2 * backup.Entries.Count);
    }
}
