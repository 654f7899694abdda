namespace KvCommands.Bulk.Import;

/// <summary><c>akka-kv import</c>.</summary>
internal static class ImportCommand
{
    private const int MaxLineMiB = 256;

    private static readonly Argument<string?> Source =
        new("file") { Description = "omit it or use - for standard input", Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<string> Prefix =
        new("--prefix") { Description = "import only keys with this prefix", HelpName = "TEXT" };

    private static readonly Option<FileFormat?> Format =
        BulkCommand.Choice("--format", "[default: detected from the content]", Enum.GetValues<FileFormat>());

    private static readonly Option<ValueForm?> Values = BulkCommand.Choice(
        "--values", "what 'value' holds in JSON Lines [default: text, or what a listing's lines prove]",
        Enum.GetValues<ValueForm>());

    private static readonly Option<string> TextEncoding = new("--encoding")
    {
        Description = "such as windows-1252 [default: UTF-8, or what a byte-order mark says]",
        HelpName = "NAME",
    };

    private static readonly Option<bool> SkipBadLines =
        DataCommand.Flag("--skip-bad-lines", "report and skip bad lines, instead of stopping at the first");

    private static readonly Option<bool> NoOverwrite =
        DataCommand.Flag("--no-overwrite", "skip keys that already have a value");

    private static readonly Option<bool> AllowBlanking =
        DataCommand.Flag("--allow-blanking", "let an input without values replace existing values with empty ones");

    private static readonly Option<bool> AllowMissingKeys =
        DataCommand.Flag("--allow-missing-keys", "import a dump or listing that shows that it is incomplete");

    private static readonly Option<bool> AllowLostExpiry = DataCommand.Flag(
        "--allow-lost-expiry", "store keys with an etcd lease, and those of a saved range, without an expiry");

    private static readonly Option<bool> Resume =
        DataCommand.Flag("--resume", "continue an interrupted import of this input, if there is one");

    public static readonly Option<bool> AssumeStopped = DataCommand.Flag(
        "--assume-stopped", "continue although a node does not answer; use only if you know it is stopped");

    private static readonly Option<string> State = new("--state")
    {
        Description = "where progress is kept for --resume [default: <file>.import-state; none for a pipe]",
        HelpName = "FILE",
    };

    private static readonly Option<int> MaxLineSize = new("--max-line-size")
    {
        Description = "maximum size of a line or entry, which bounds memory use",
        HelpName = "MiB",
        DefaultValueFactory = _ => 8,
    };

    public static Command Create() => BulkCommand.Running(
        new("import", "Stores the entries of a file or pipe: JSON Lines, CSV, or an export of etcd or Consul")
        {
            Source, Prefix, Format, Values, TextEncoding, Warnings.Strict, SkipBadLines, NoOverwrite, AllowBlanking,
            AllowMissingKeys, AllowLostExpiry, DryRunOption.Flag, Resume, AssumeStopped, State, MaxLineSize,
        },
        RunAsync);

    private static async Task RunAsync(BulkCommand command)
    {
        var parsed = command.Parsed;
        var progress = command.Progress;
        var path = command.PathOf(Source);
        var settings = new ImportSettings(
            Operands.CheckLength(parsed.GetValue(Prefix) ?? "", "The prefix"),
            parsed.GetValue(NoOverwrite), parsed.GetValue(SkipBadLines), parsed.GetValue(AssumeStopped))
        {
            Timeout = command.Timeout,
            AllowBlanking = parsed.GetValue(AllowBlanking),
            DryRunOutput = DryRunOption.OutputOf(command),
        };
        if (parsed.GetValue(Warnings.Strict) && settings.SkipBadLines)
            throw CommandFailure.Usage("Give either --strict or --skip-bad-lines, not both.");

        await using var stream = Open(path, parsed);
        var length = stream.CanSeek ? stream.Length : 0;
        using var checkpoints = new Checkpoints(
            StateOf(parsed, length > 0 ? path : null), settings, command.Probe, progress.Note, TimeProvider.System);
        using var input = InputOf(parsed, stream, settings.Prefix);
        if (parsed.GetValue(Warnings.Strict))
            input.RequireFlawless();
        var items = input.Read(progress.Note);
        var ringTime = new RingTime(command.Client, TimeProvider.System);
        var importer = new Importer(command.Client, settings, checkpoints, progress, ringTime);
        command.Aftermath = () => settings.IsDryRun ? "Nothing was written." : importer.Aftermath;
        var tally = await importer.RunAsync(
            items, parsed.GetValue(Resume), () => length > 0 ? (double)input.BytesRead / length : null);
        foreach (var line in settings.IsDryRun ? tally.DescribeDryRun() : tally.Describe())
            progress.Note(line);
    }

    private static ImportInput InputOf(ParseResult parsed, Stream stream, string prefix)
    {
        var encoding = parsed.GetValue(TextEncoding) is { } name
            ? CommandFailure.FromOptions(() => InputEncoding.Named(name))
            : null;
        var limit = parsed.GetValue(MaxLineSize) is var size and >= 1 and <= MaxLineMiB
            ? size << 20
            : throw CommandFailure.Usage($"--max-line-size must be from 1 to {MaxLineMiB}.");
        return new(stream, encoding, limit, parsed.GetValue(Format), parsed.GetValue(Values))
        {
            Prefix = prefix,
            AllowsMissingKeys = parsed.GetValue(AllowMissingKeys),
            AllowsLostExpiry = parsed.GetValue(AllowLostExpiry),
        };
    }

    private static Stream Open(string? path, ParseResult parsed)
    {
        if (path is null)
        {
            return Console.IsInputRedirected || parsed.GetValue(Source) == "-"
                ? StandardInput.Open()
                : throw CommandFailure.Usage("Name a file, or pipe the entries in.");
        }

        if (!File.Exists(path))
            throw new IOException($"There is no file {path}.");
        if (path.EndsWith(".partial", StringComparison.Ordinal)
            && File.Exists(path[..^"partial".Length] + "export-state"))
            throw new IOException($"{path} is an unfinished export. Finish it with: akka-kv export --resume");
        return new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
    }

    private static StateFile<ImportState>? StateOf(ParseResult parsed, string? file) =>
        (parsed.GetValue(State), file) switch
        {
            ("", _) => throw CommandFailure.Usage("--state needs a file, but its value is empty."),
            ({ } chosen, _) => new(chosen, TimeProvider.System),
            (_, not null) => new(file + ".import-state", TimeProvider.System),
            _ when parsed.GetValue(Resume) => throw CommandFailure.Usage(
                "To resume the import of a pipe, give --state FILE, in the first run too."),
            _ => null,
        };
}
