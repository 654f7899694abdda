namespace KvCommands.Snapshots.Archive;

/// <summary><c>akka-kv snapshot history</c>.</summary>
internal static class HistoryCommand
{
    private const int TimeWidth = 24;

    private static readonly Argument<string> Key = Operands.Key();

    private static readonly Option<string> Id =
        new("--id") { Description = "read only this snapshot and its changes", HelpName = "ID" };

    public static Command Create()
    {
        var command = StoreOptions.AddTo(
            new("history", "Lists the values that a key has had, newest first") { Id, DataCommand.Json });
        command.Add(Key);
        return BulkCommand.RunningWithoutRing(command, Run);
    }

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
        json.WriteString("writtenAt", TimeOf(WrittenAt(change)));
        json.WriteString("expiresAt", TimeOf(change.ExpiresAt));
        json.WriteString("undoAt", TimeOf(state.UndoAt));
    });

    public static string RowOf(KeyState state) => Row(
        state.Change.Value is null ? "deleted" : "put", TimeOf(WrittenAt(state.Change)), TimeOf(state.UndoAt),
        Escaping.Field(state.Change.Value ?? []));

    private static void Run(ParseResult parsed, Progress progress)
    {
        var key = Operands.CheckKey(parsed.GetRequiredValue(Key));
        var asJson = parsed.GetValue(DataCommand.Json);
        using var store = StoreOptions.Open(parsed, progress.Note);
        var id = parsed.GetValue(Id) is { } given ? StoreOptions.CheckId(given) : null;
        var covering = SnapshotChoice.Covering(
            new SnapshotCatalog(store).Candidates(id), key, SnapshotText.Source(store.Name, id), progress.Warn);
        var snapshots = SnapshotChoice.OfLatestRing(covering, progress.Warn);

        using var output = new Output();
        var isFirst = true;
        foreach (var state in new KeyHistory(store, key, progress).Read(snapshots))
        {
            progress.Clear();
            if (isFirst && !asJson)
                output.WriteLine(Row("change", "written at", "undo at", "value"));
            isFirst = false;
            output.WriteLine(asJson ? JsonOf(state) : RowOf(state));
            output.Flush();
        }

        if (isFirst)
            throw new CommandFailure(ExitCode.NotFound, $"No point in {store.Name} has the key {Cells.Quote(key)}.");
    }

    private static string Row(string change, string? writtenAt, string? undoAt, string value) =>
        $"{change,-7}  {writtenAt ?? "-",-TimeWidth}  {undoAt ?? "-",-TimeWidth}" + (value == "" ? "" : $"  {value}");

    private static DateTimeOffset? WrittenAt(Change change) =>
        change.Version is { } version ? SnapshotManifest.TimeOf(version.ToString()) : null;

    private static string? TimeOf(DateTimeOffset? time) => time is { } known ? Cells.Time(known) : null;
}
