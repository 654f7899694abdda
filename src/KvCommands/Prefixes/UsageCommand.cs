namespace KvCommands.Prefixes;

/// <summary><c>akka-kv usage</c>.</summary>
internal static class UsageCommand
{
    private const int DefaultLimit = 20;

    private static readonly PrefixOperand Prefix = new("count only keys with this prefix");

    private static readonly Option<string> Delimiter =
        new("--delimiter") { Description = "a folder's name ends with this text [default: /]", HelpName = "TEXT" };

    private static readonly Option<string> Limit = new("--limit")
    {
        Description = $"name the N largest folders and values [default: {DefaultLimit}]",
        HelpName = "N",
    };

    private static readonly Option<bool> Json = DataCommand.Flag("--json", "print one JSON object, with exact sizes");

    public static Command Create() => BulkCommand.Running(
        new CommandWithExamples(
            "usage", "Counts keys and the bytes of their values by folder, and names the largest values",
            "usage", "usage cache: --delimiter : --limit 5")
        {
            Prefix.Argument, Prefix.Option, Delimiter, Limit, Json,
        },
        RunAsync);

    private static async Task RunAsync(BulkCommand command)
    {
        var parsed = command.Parsed;
        var prefix = Prefix.In(parsed);
        var tally = new UsageTally(
            prefix, Operands.CheckDelimiter(parsed.GetValue(Delimiter) ?? "/"),
            Operands.Limit(parsed.GetValue(Limit)) ?? DefaultLimit);
        using var leftOut = new LeftOutNodes(command.Client);
        await foreach (var entry in command.Client.ListSizesAsync(prefix))
        {
            tally.Add(entry.Key, entry.Size);
            command.Progress.Show(tally.Total.Keys, share: null);
        }

        var report = tally.Finish();
        command.Progress.Clear();
        command.Progress.Warn(leftOut.ListingWarning);
        using var output = new Output();
        output.WriteLine(parsed.GetValue(Json) ? report.ToJson() : report.ToText());
    }
}
