namespace KvCommands.Bulk.Export;

/// <summary><c>akka-kv export</c>.</summary>
internal static class ExportCommand
{
    private static readonly Argument<string?> Target = new("file")
    {
        Description = "replaced only once the export is complete; omit it or use - for standard output",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string> Prefix =
        new("--prefix") { Description = "export only keys with this prefix", HelpName = "TEXT" };

    private static readonly Option<FileFormat?> Format = BulkCommand.Choice(
        "--format", "[default: csv for a file named *.csv, otherwise jsonl]", FileFormat.Jsonl, FileFormat.Csv);

    private static readonly Option<bool> Resume =
        DataCommand.Flag("--resume", "continue an interrupted export to this file, unless it needs a view");

    private static readonly Option<bool> NoView = DataCommand.Flag(
        "--no-view", "also read a ring that cannot write; the export may then hold part of a transaction");

    public static Command Create() => BulkCommand.Running(
        new("export", "Writes entries to a file or pipe, as JSON Lines or CSV")
        {
            Target, Prefix, Format, Resume, NoView,
        },
        RunAsync);

    private static async Task RunAsync(BulkCommand command)
    {
        var parsed = command.Parsed;
        var path = command.PathOf(Target);
        var isCsv = path?.EndsWith(".csv", StringComparison.OrdinalIgnoreCase) == true;
        var start = new ExportState(
            Operands.CheckLength(parsed.GetValue(Prefix) ?? "", "The prefix"),
            parsed.GetValue(Format) ?? (isCsv ? FileFormat.Csv : FileFormat.Jsonl));
        using var target = await OpenAsync(command, path, start);
        command.Aftermath = () => target.Aftermath;
        var exporter = new Exporter(target, command.Progress);
        var client = command.Client;
        var count = parsed.GetValue(NoView)
            ? await exporter.RunAsync(client, client.ListOfAllNodesAsync(start.Prefix, target.Start.After))
            : await ExportWholeAsync(command, exporter, target.Start);
        command.Progress.Note($"Exported {Progress.Entries(count)}{(path is null ? "" : $" to {path}")}.");
    }

    private static async Task<long> ExportWholeAsync(BulkCommand command, Exporter exporter, ExportState start)
    {
        var listing = new WholeListing(
            command.Client, start.Prefix, command.ViewTimeout, command.Progress.Note, TimeProvider.System)
        {
            Noun = "export",
            After = start.After,
            Alternative = " If the ring cannot write, add --no-view; the export may then hold part of a transaction.",
        };
        using var notice = new StopNotice(_ => listing.Interrupt(), keepsRunning: false);
        return await exporter.RunAsync(command.Client, listing);
    }

    private static async Task<IExportTarget> OpenAsync(BulkCommand command, string? path, ExportState start)
    {
        var resume = command.Parsed.GetValue(Resume);
        if ((path is null ? StreamTarget.StandardOutput(start) : StreamTarget.OfDevice(path, start)) is not { } stream)
        {
            start = start with { Ring = await command.Probe.IdentifyAsync() };
            return FileTarget.Open(path!, start, resume, command.Progress.Note, TimeProvider.System);
        }

        if (!resume)
            return stream;
        stream.Dispose();
        throw CommandFailure.Usage("--resume needs a regular file, since an export to a pipe cannot be resumed.");
    }
}
