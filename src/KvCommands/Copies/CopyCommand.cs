using KvCommands.Bulk.Import;
using KvCommands.Snapshots;

namespace KvCommands.Copies;

/// <summary><c>akka-kv copy</c>.</summary>
internal static class CopyCommand
{
    private static readonly Option<string> Prefix = new("--prefix")
    {
        Description = "copy the keys with this prefix; \"\" for every key",
        HelpName = "PREFIX",
        Required = true,
    };

    private static readonly Option<string> ToPrefix = new("--to-prefix")
    {
        Description = "what replaces the prefix in each key [default: the same prefix]",
        HelpName = "PREFIX",
    };

    private static readonly Option<string[]> ToUrl = new("--to-url")
    {
        Description = "nodes of the ring to write to; its API key goes in $KV_TO_API_KEY [default: the same ring]",
        HelpName = "URL,...",
    };

    private static readonly Option<string> ToCa =
        new("--to-ca") { Description = "PEM file with the CA certificate for --to-url", HelpName = "FILE" };

    private static readonly Option<bool> Overwrite =
        DataCommand.Flag("--overwrite", "replace existing values with those of the source");

    private static readonly Option<bool> NoOverwrite =
        DataCommand.Flag("--no-overwrite", "skip keys that already have a value");

    private static readonly Option<bool> Resume =
        DataCommand.Flag("--resume", "finish an interrupted copy; keep and report keys that differ from the source");

    private static readonly Option<bool> AllowUnevenSlash =
        DataCommand.Flag("--allow-uneven-slash", "go ahead although only one of the prefixes ends in a slash");

    public static Command Create() => BulkCommand.Running(
        new CommandWithExamples(
            "copy", "Copies the keys with a prefix to another prefix or ring; never deletes",
            "copy --prefix config/ --to-prefix config-v2/",
            "copy --prefix config/ --to-url http://other:8080 --overwrite --dry-run")
        {
            Prefix, ToPrefix, ToUrl, ToCa, Overwrite, NoOverwrite, Resume, AllowUnevenSlash, DryRunOption.Flag,
            ImportCommand.AssumeStopped,
        },
        RunAsync);

    /// <param name="arguments">As they were given.</param>
    /// <exception cref="CommandFailure">The line may not mean what it says.</exception>
    public static (string From, string To) PrefixesIn(ParseResult parsed, IReadOnlyList<string> arguments)
    {
        var from = Read(Prefix) ?? "";
        return (from, Read(ToPrefix) ?? from);

        string? Read(Option<string> option)
        {
            if (parsed.GetValue(option) is not { } prefix)
                return null;
            PrefixOperand.RequireGiven(prefix, arguments, option.Name);
            return Operands.CheckLength(prefix, option.Name);
        }
    }

    /// <summary>Takes nothing from the source's options, not even for the same URL.</summary>
    /// <returns>Null for a copy within the ring.</returns>
    /// <exception cref="CommandFailure">The options are wrong.</exception>
    public static KvClientOptions? OtherRingIn(ParseResult parsed)
    {
        if (parsed.GetResult(ToUrl) is not { } given)
            return parsed.GetResult(ToCa) is null ? null : throw CommandFailure.Usage("--to-ca needs --to-url.");
        var options = new KvClientOptions
        {
            ApiKey = RingOptions.Variable(RingNaming.Destination.ApiKeyVariable),
            CertificateAuthorityFile = parsed.GetValue(ToCa),
        };
        CommandFailure.FromOptions(() => options.WithNodes(given.Tokens.Select(token => token.Value)));
        return options.Nodes.Count > 0
            ? options
            : throw CommandFailure.Usage("--to-url has no value. Is a variable unset?");
    }

    private static async Task RunAsync(BulkCommand command)
    {
        var parsed = command.Parsed;
        var progress = command.Progress;
        var (from, to) = PrefixesIn(parsed, Environment.GetCommandLineArgs());
        var settings = new CopySettings(RestoreCommand.ExistingIn(parsed, Overwrite, NoOverwrite))
        {
            Timeout = command.Timeout,
            ViewTimeout = command.ViewTimeout,
            AssumeStopped = parsed.GetValue(ImportCommand.AssumeStopped),
            Resume = parsed.GetValue(Resume),
            AllowUnevenSlash = parsed.GetValue(AllowUnevenSlash),
            DryRunOutput = DryRunOption.OutputOf(command),
        };

        var other = OtherRingIn(parsed);
        using var client = other is null ? null : command.Connect(other);
        using var probe = other is null ? null : RingProbe.For(other);
        var copier = new Copier(
            new(command.Client, command.Probe, from), new(client ?? command.Client, probe ?? command.Probe, to),
            settings, progress, TimeProvider.System);
        using var notice = new StopNotice(_ => copier.Interrupt(), keepsRunning: false);
        command.Aftermath = () => copier.Aftermath;
        var tally = await copier.RunAsync();
        foreach (var line in settings.DryRunOutput is null ? tally.Describe("Copied") : tally.DescribeDryRun())
            progress.Note(line);
        command.Aftermath = () => null;
        tally.RequireNoneTaken();
    }
}
