namespace KvCommands.Snapshots.Archive;

/// <summary><c>akka-kv snapshot history</c>.</summary>
internal static class HistoryCommand
{
    private static readonly Argument<string?> Key =
        new("key") { Description = Operands.Key().Description, Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<string> Prefix = new("--prefix")
    {
        Description = "in place of a key: list the points at which keys with this prefix have changed",
        HelpName = "TEXT",
    };

    private static readonly Option<DateTimeOffset?> Since =
        PointOption.Named("--since", "with --prefix: leave out the points before this, such as 2030-01-31T12:00:00Z");

    private static readonly Option<string> Id =
        new("--id") { Description = "read only this snapshot and its changes", HelpName = "ID" };

    public static Command Create()
    {
        var command = StoreOptions.AddTo(
            new("history", "Lists the values that a key has had, or the changes under a prefix, newest first")
            {
                Prefix, Since, Id, DataCommand.Json,
            });
        command.Add(Key);
        return BulkCommand.RunningWithoutRing(command, Run);
    }

    /// <param name="arguments">As they were given.</param>
    /// <returns>The key or the prefix.</returns>
    /// <exception cref="CommandFailure">The line may not mean what it says.</exception>
    public static string SubjectIn(ParseResult parsed, IEnumerable<string> arguments)
    {
        switch (parsed.GetValue(Key), parsed.GetValue(Prefix))
        {
            case ({ } key, null):
                return parsed.GetValue(Since) is null
                    ? Operands.CheckKey(key)
                    : throw CommandFailure.Usage("--since needs --prefix in place of the key.");
            case (null, { } prefix):
                PrefixOperand.RequireGiven(prefix, arguments);
                return Operands.CheckLength(prefix, "The prefix");
            default:
                throw CommandFailure.Usage("Give either a key or --prefix.");
        }
    }

    private static void Run(ParseResult parsed, Progress progress)
    {
        var subject = SubjectIn(parsed, Environment.GetCommandLineArgs());
        var asJson = parsed.GetValue(DataCommand.Json);
        using var store = StoreOptions.Open(parsed, progress.Note);
        var id = parsed.GetValue(Id) is { } given ? StoreOptions.CheckId(given) : null;
        var covering = SnapshotChoice.Covering(
            new SnapshotCatalog(store).Candidates(id), subject, SnapshotText.Source(store.Name, id), progress.Warn);
        var snapshots = SnapshotChoice.OfLatestRing(covering, progress.Warn);
        if (parsed.GetValue(Prefix) is null)
        {
            var states = new KeyHistory(store, subject, progress).Read(snapshots);
            Print(
                states.Select(state => asJson ? HistoryText.JsonOf(state) : HistoryText.RowOf(state)),
                asJson ? null : HistoryText.KeyHeading,
                $"No point in {store.Name} has the key {Cells.Quote(subject)}.", progress);
            return;
        }

        var since = parsed.GetValue(Since);
        var points = new PrefixHistory(store, subject, progress).Read(snapshots, since);
        Print(
            points.Select(point => asJson ? HistoryText.JsonOf(point) : HistoryText.RowOf(point)),
            asJson ? null : HistoryText.PrefixHeading,
            $"No point in {store.Name} has a change under {Cells.Quote(subject)}"
            + (since is { } time ? $" since {Cells.Time(time)}." : "."), progress);
    }

    /// <summary>Prints each line as soon as it is found, since the user may want only the newest.</summary>
    /// <exception cref="CommandFailure">There is no line.</exception>
    private static void Print(IEnumerable<string> lines, string? heading, string ifNone, Progress progress)
    {
        using var output = new Output();
        var isFirst = true;
        foreach (var line in lines)
        {
            progress.Clear();
            if (isFirst && heading is not null)
                output.WriteLine(heading);
            isFirst = false;
            output.WriteLine(line);
            output.Flush();
        }

        if (isFirst)
            throw new CommandFailure(ExitCode.NotFound, ifNone);
    }
}
