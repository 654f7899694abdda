using System.CommandLine.Parsing;
using KvPlatform.Processes;

namespace KvCommands.Locks;

/// <summary><c>akka-kv lock</c>.</summary>
internal static class LockCommand
{
    private const string ExitCodes =
        """
          the program's own, or else:
          1         failed
          2         bad usage
          3         no ring could serve the request in time
          4         access denied
          75        the lock is taken
          76        the lock was lost
          126, 127  the program cannot run (126), or was not found (127)
          128 + n   signal n ended the program, or the wait for the lock
        """;

    private static readonly TimeSpan DefaultTtl = TimeSpan.FromSeconds(15);

    private static readonly Argument<string> Name = new("name") { Description = "the key of the lease" };

    private static readonly Argument<string[]> Words = new("command")
    {
        Description = "a program and its arguments, after --. Its exit status is passed on",
        Arity = ArgumentArity.OneOrMore,
    };

    private static readonly Option<TimeSpan?> Ttl = Duration.Option(
        "--ttl", $"how long the lock outlives a holder that dies [default: {DefaultTtl.TotalSeconds}s]",
        longest: TimeSpan.FromDays(1));

    private static readonly Option<TimeSpan?> Wait = Duration.Option(
        "--wait", "how long to wait for a lock that is taken [default: no limit]", longest: TimeSpan.FromDays(30));

    private static readonly Option<bool> NoWait = DataCommand.Flag("--no-wait", "give up at once if the lock is taken");

    private static readonly Option<bool> KeepApiKey =
        DataCommand.Flag("--keep-api-key", "let the command have $KV_API_KEY and $KV_TO_API_KEY");

    public static Command Create()
    {
        var command = new CommandWithExamples(
            "lock", "Runs a command while it holds a lock, and ends it if the lock is lost",
            "lock locks/report -- ./report.sh --monthly")
        {
            ExitCodes = ExitCodes,
            Arguments = { Name, Words },
            Options = { Ttl, Wait, NoWait, KeepApiKey },
        };
        DataCommand.Runner.AddRingOptions(command);
        command.SetAction(parsed => RunAsync(parsed));
        return command;
    }

    /// <exception cref="CommandFailure">The arguments are wrong.</exception>
    public static LockSettings SettingsIn(ParseResult parsed)
    {
        var name = parsed.GetRequiredValue(Name);
        var words = parsed.GetRequiredValue(Words);
        var fromDashes = parsed.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash).Count();
        // A name that looks like an option needs dashes of its own: lock -- -x -- true.
        if (name.StartsWith('-') && fromDashes == words.Length + 2 && words is ["--", _, ..])
            words = words[1..];
        // Otherwise an unset variable for the name would make the program the name, and run its first argument.
        else if (fromDashes != words.Length + 1)
            throw CommandFailure.Usage("Give the lock's name, then --, then the command: lock NAME -- COMMAND.");
        if (parsed.GetValue(NoWait) && parsed.GetValue(Wait) is not null)
            throw CommandFailure.Usage("Give either --wait or --no-wait.");
        var ttl = parsed.GetValue(Ttl) ?? DefaultTtl;
        if (ttl < TimeSpan.FromSeconds(1))
            throw CommandFailure.Usage($"--ttl is {ttl.TotalMilliseconds}ms, but a lock needs at least 1s.");
        return new(Operands.CheckKey(name), words, ttl)
        {
            Wait = parsed.GetValue(NoWait) ? TimeSpan.Zero : parsed.GetValue(Wait) ?? Timeout.InfiniteTimeSpan,
            KeepsApiKey = parsed.GetValue(KeepApiKey),
        };
    }

    private static async Task<int> RunAsync(ParseResult parsed)
    {
        int? status = null;
        var failure = await DataCommand.Runner.RunAsync(parsed, DataCommand.Report, async () =>
        {
            var settings = SettingsIn(parsed);
            var program = Find(settings.Command[0]);
            if (settings.Command.Any(StartFaults.IsDamaged))
                DataCommand.Report("In its arguments, the command gets U+FFFD for any bytes that are not UTF-8.");
            using var signals = new EndSignals();
            using var client = DataCommand.Connect(parsed, new WarningLog(DataCommand.Report) { HidesRetries = true });
            status = await new LockRun(client, settings, signals).RunAsync(program);
        });
        return status ?? failure;
    }

    private static string Find(string program) =>
        ProgramPath.Find(program, Environment.GetEnvironmentVariable("PATH")) ?? throw new CommandFailure(
            ExitCode.NoSuchProgram,
            $"The program '{program}' was not found. For a line of a shell, name that shell.");
}
