using KvCommands.Bulk.Import;
using KvCommands.Snapshots.Archive;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Checks;

/// <summary>Compares the rows of <c>history --prefix</c> with the points that they name.</summary>
internal sealed class PrefixHistoryCheck(Ledger ledger, string prefix)
{
    /// <param name="rows">The newest first.</param>
    /// <returns>Null if each row has the right numbers, and no value differs between one row and the next.</returns>
    public string? FindFault(List<PointSummary> rows)
    {
        var miscounted = rows
            .Where(row => !Pairs(row.UndoAt, row.Point).Any(pair => Count(pair) == (row.Puts, row.Deletes)))
            .Select(row => $"the row of {Trace.Show(row.Point)} has {row.Puts} puts and {row.Deletes} deletes");
        var missed = rows.Skip(1).Zip(rows, (older, newer) => (From: older.Point, To: newer.UndoAt))
            .Where(gap => gap.From > gap.To || !Pairs(gap.From, gap.To).Any(pair => Count(pair) == (0, 0)))
            .Select(gap => $"no row has the changes from {Trace.Show(gap.From)} to {Trace.Show(gap.To)}");
        return miscounted.Concat(missed).FirstOrDefault();
    }

    /// <summary>Two chains may have points with the same time.</summary>
    private IEnumerable<(Backup Before, Backup After)> Pairs(DateTimeOffset earlier, DateTimeOffset later) =>
        from before in ledger.Points.Where(point => point.Point == earlier)
        from after in ledger.Points.Where(point => point.Point == later)
        select (before, after);

    private (int Puts, int Deletes) Count((Backup Before, Backup After) pair) => (
        pair.After.Entries.Count(entry => IsUnder(entry.Key)
            && !(pair.Before.Entries.GetValueOrDefault(entry.Key) is { } old && old.Value == entry.Value.Value
                && Differences.IsKept(old.ExpiresAt, entry.Value.ExpiresAt))),
        pair.Before.Entries.Keys.Count(key => IsUnder(key) && !pair.After.Entries.ContainsKey(key)));

    private bool IsUnder(string key) => key.StartsWith(prefix, StringComparison.Ordinal);
}
