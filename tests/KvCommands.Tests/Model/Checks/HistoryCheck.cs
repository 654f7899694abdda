using KvCommands.Snapshots.Archive;
using KvCommands.Tests.Model.Ring;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Checks;

/// <summary>Compares the rows of <c>history</c> with what the key has really been.</summary>
internal sealed class HistoryCheck(ModelRing ring, Ledger ledger, string key, Trace trace)
{
    private readonly IReadOnlyList<Write> _history = ring.HistoryOf(key);

    public static string Show(KeyState row) =>
        $"{Encoding.UTF8.GetString(row.Change.Value ?? [.. "(none)"u8])}, undo at {Trace.Show(row.UndoAt)}";

    /// <summary>A row without a version may stand for several writes, and gets the latest place that is left.</summary>
    public void Judge(IReadOnlyList<KeyState> rows)
    {
        var place = _history.Count;
        foreach (var (index, row) in rows.Index())
        {
            place = Enumerable.Range(0, place).LastOrDefault(earlier => IsOf(row.Change, _history[earlier]), -1);
            trace.Check(Promises.HistoryIsTrue, place >= 0 ? null : $"{key} has no write for the row {Show(row)}");
            if (place < 0)
                return;
            trace.Check(Promises.UndoAt, FindWrongUndo(row, place, rows.Skip(index + 1)));
        }
    }

    private static bool IsOf(Change change, Write write) =>
        (change.Value is null ? write.Value is null : Encoding.UTF8.GetString(change.Value) == write.Value)
        && (change.Version is null || change.Version == write.Version);

    /// <summary>The point must precede the row, and hold the first older row that it does not undo too.</summary>
    private string? FindWrongUndo(KeyState row, int place, IEnumerable<KeyState> older)
    {
        if (row.UndoAt is null)
            return null;
        var replaced = older.FirstOrDefault(other => other.UndoAt != row.UndoAt)?.Change.Value;
        var expected = replaced is null ? null : Encoding.UTF8.GetString(replaced);

        // Two chains may have points with the same time.
        var points = ledger.Points.Where(point => point.Point == row.UndoAt).ToList();
        var isRight = points.Exists(point =>
            HeldBy(point) == expected && Reading.Of(ring, point).Candidates(key).Exists(index => index < place));
        return points switch
        {
            [] => $"{key} has the row {Show(row)}, but there is no such point",
            _ when isRight => null,
            [var undo, ..] => $"{key} has the row {Show(row)}, but that point has {HeldBy(undo) ?? "(none)"}",
        };
    }

    private string? HeldBy(Backup point) => point.Entries.GetValueOrDefault(key)?.Value;
}
