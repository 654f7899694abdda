namespace KvCommands.Snapshots.Archive;

/// <summary>The lines of <c>akka-kv snapshot history</c>.</summary>
internal static class HistoryText
{
    private const int TimeWidth = 24;

    public static string KeyHeading => KeyRow("change", "written at", "undo at", "value");

    public static string PrefixHeading => PrefixRow("point", "puts", "deletes", "undo at", "keys");

    public static string JsonOf(KeyState state) => JsonLine.Of(json =>
    {
        var change = state.Change;
        if (change.Value is null)
            json.WriteBoolean("deleted", true);
        else if (Cells.AsText(change.Value) is { } text)
            json.WriteString("value", text);
        else
            json.WriteBase64String("valueBase64", change.Value);
        json.WriteString("version", change.Version?.ToString());
        json.WriteString("writtenAt", TimeOf(change.WrittenAt));
        json.WriteString("expiresAt", TimeOf(change.ExpiresAt));
        json.WriteString("undoAt", TimeOf(state.UndoAt));
    });

    public static string JsonOf(PointSummary point) => JsonLine.Of(json =>
    {
        json.WriteString("point", Cells.Time(point.Point));
        json.WriteNumber("puts", point.Puts);
        json.WriteNumber("deletes", point.Deletes);
        json.WriteStartArray("keys");
        foreach (var key in point.Keys)
            json.WriteStringValue(key);
        json.WriteEndArray();
        json.WriteString("undoAt", Cells.Time(point.UndoAt));
    });

    public static string RowOf(KeyState state) => KeyRow(
        state.Change.Value is null ? "deleted" : "put", TimeOf(state.Change.WrittenAt), TimeOf(state.UndoAt),
        Escaping.Field(state.Change.Value ?? []));

    public static string RowOf(PointSummary point)
    {
        var keys = string.Join(", ", point.Keys.Select(key => Escaping.Field(key)));
        var others = point.Puts + point.Deletes - point.Keys.Count;
        return PrefixRow(
            Cells.Time(point.Point), $"{point.Puts:N0}", $"{point.Deletes:N0}", Cells.Time(point.UndoAt),
            others == 0 ? keys : $"{keys} and {others:N0} more");
    }

    private static string KeyRow(string change, string? writtenAt, string? undoAt, string value) =>
        $"{change,-7}  {writtenAt ?? "-",-TimeWidth}  {undoAt ?? "-",-TimeWidth}" + (value == "" ? "" : $"  {value}");

    private static string PrefixRow(string point, string puts, string deletes, string undoAt, string keys) =>
        $"{point,-TimeWidth}  {puts,7}  {deletes,7}  {undoAt,-TimeWidth}  {keys}";

    private static string? TimeOf(DateTimeOffset? time) => time is { } known ? Cells.Time(known) : null;
}
