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

    /// <summary>
    /// Only the rows with versions must be in order, since nothing tells the place of a deletion among quick changes.
    /// A row without a version may stand for several writes, and passes if the latest of them does.
    /// </summary>
    public void Judge(IEnumerable<KeyState> rows)
    {
        var newer = _history.Count;
        foreach (var row in rows)
        {
            var place = Enumerable.Range(0, row.Change.Version is null ? _history.Count : newer)
                .LastOrDefault(index => IsOf(row.Change, _history[index]), -1);
            trace.Check(Promises.HistoryIsTrue, place >= 0 ? null : $"{key} has no write for the row {Show(row)}");
            if (place < 0)
                return;
            trace.Check(Promises.UndoAt, FindWrongUndo(row, place));
            newer = row.Change.Version is null ? newer : place;
        }
    }

    private static bool IsOf(Change change, Write write) =>
        (change.Value is null ? write.Value is null : Encoding.UTF8.GetString(change.Value) == write.Value)
        && (change.Version is null || change.Version == write.Version);

    private string? FindWrongUndo(KeyState row, int place)
    {
        if (row.UndoAt is null)
            return null;
        if (ledger.Points.FirstOrDefault(point => point.Point == row.UndoAt) is not { } undo)
            return $"{key} has the row {Show(row)}, but there is no such point";

        var held = undo.Entries.GetValueOrDefault(key)?.Value;
        var isEarlier = Reading.Of(ring, undo).Candidates(key).Exists(index => index < place);

        // The point's absence has no version either, so a put during its cut may lie on either side.
        var isOpen = row.Change.Value is null
            ? held is not null
            : held is null && _history[place].At >= undo.CompleteUntil;
        return isEarlier || isOpen ? null : $"{key} has the row {Show(row)}, but that point has {held ?? "(none)"}";
    }
}
