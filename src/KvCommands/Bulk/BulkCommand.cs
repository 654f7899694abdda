namespace KvCommands.Bulk;

/// <summary>
/// What the commands that pass over many entries add to a <see cref="CommandRunner"/>: a progress bar, and a note on
/// what an early end has left behind.
/// </summary>
internal sealed class BulkCommand(
    ParseResult parsed, TimeSpan timeout, KvClient client, RingProbe probe, Progress progress)
{
    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(15);

    /// <summary>How long a busy ring may refuse one request, unless the user has given a timeout.</summary>
    private static readonly TimeSpan BusyTimeout = TimeSpan.FromMinutes(5);

    private static readonly CommandRunner Runner =
        new(DefaultTimeout, "how long to try without an answer, such as 1m") { AllowsDash = true };

    public ParseResult Parsed { get; } = parsed;

    public TimeSpan Timeout { get; } = timeout;

    /// <summary>How long to wait while the ring has no view to spare.</summary>
    public TimeSpan ViewTimeout => HasTimeout(Parsed) ? Timeout : WholeListing.DefaultTimeout;

    public KvClient Client { get; } = client;

    public RingProbe Probe { get; } = probe;

    public Progress Progress { get; } = progress;

    /// <summary>Says what an early end has left behind, and how to go on; null if there is nothing to say.</summary>
    public Func<string?> Aftermath { get; set; } = () => null;

    public static Option<T?> Choice<T>(string name, string description, params T[] choices)
        where T : struct, Enum
    {
        var names = choices.Select(choice => choice.ToString().ToLowerInvariant()).ToArray();
        return new(name)
        {
            Description = description,
            HelpName = string.Join('|', names),
            CustomParser = given =>
            {
                var index = Array.IndexOf(names, given.Tokens[^1].Value.ToLowerInvariant());
                if (index >= 0)
                    return choices[index];
                given.AddError($"{name} must be one of {string.Join(", ", names)}.");
                return null;
            },
        };
    }

    /// <summary>Adds the ring's options, and the action.</summary>
    public static Command Running(Command command, Func<BulkCommand, Task> run)
    {
        Runner.AddRingOptions(command);
        command.SetAction(parsed => RunAsync(parsed, Runner, run));
        return command;
    }

    /// <summary>Adds the action of a command that needs no ring.</summary>
    public static Command RunningWithoutRing(Command command, Action<ParseResult, Progress> run)
    {
        command.Add(Runner.Timeout);
        command.SetAction(parsed => WithProgressAsync(parsed, Runner, aftermath: () => null, progress =>
        {
            run(parsed, progress);
            return Task.CompletedTask;
        }));
        return command;
    }

    /// <returns>Null for a standard stream.</returns>
    public string? PathOf(Argument<string?> file) => Parsed.GetValue(file) switch
    {
        null or "-" => null,
        "" => throw CommandFailure.Usage("The file name is empty."),
        var path when Directory.Exists(path) => throw CommandFailure.Usage($"{path} is a folder. Name a file."),
        var path => path,
    };

    public static TimeSpan TimeoutIn(ParseResult parsed) => Runner.TimeoutIn(parsed);

    public static bool HasTimeout(ParseResult parsed) => parsed.GetValue(Runner.Timeout) is not null;

    public static void WaitWhileBusy(KvClient client, Action<string> note) =>
        client.Ring.BusyWait = new(BusyTimeout, note);

    /// <param name="runner">The one whose options the command has.</param>
    /// <returns>The exit code.</returns>
    public static Task<int> RunAsync(ParseResult parsed, CommandRunner runner, Func<BulkCommand, Task> run)
    {
        BulkCommand? command = null;
        return WithProgressAsync(parsed, runner, () => command?.Aftermath(), async progress =>
        {
            var options = runner.ClientOptionsIn(parsed);
            using var client = Connect(options, parsed.GetValue(runner.Timeout), progress);
            using var probe = RingProbe.For(options);
            await run(command = new(parsed, options.Timeout, client, probe, progress));
        });
    }

    /// <summary>Connects to a second ring, with the same patience.</summary>
    /// <exception cref="CommandFailure">The client rejects the options.</exception>
    public KvClient Connect(KvClientOptions options)
    {
        options.Timeout = Timeout;
        return Connect(options, Parsed.GetValue(Runner.Timeout), Progress);
    }

    /// <summary>A client for a command that never ends: it follows a new ring, and tells of outages.</summary>
    public KvClient ConnectForGood()
    {
        var options = Runner.ClientOptionsIn(Parsed);
        options.LoggerFactory = new WarningLog(Progress.Note) { HidesRetries = true };
        return Connect(options, Parsed.GetValue(Runner.Timeout), Progress, followsNewRing: true);
    }

    private static KvClient Connect(
        KvClientOptions options, TimeSpan? givenTimeout, Progress progress, bool followsNewRing = false)
    {
        // A node that hangs must leave time for the others.
        options.AttemptTimeout = options.Timeout / 3;
        options.FollowNewRing = followsNewRing;
        var client = CommandRunner.Connect(options);
        if (givenTimeout is null)
            WaitWhileBusy(client, progress.Note);
        return client;
    }

    private static async Task<int> WithProgressAsync(
        ParseResult parsed, CommandRunner runner, Func<string?> aftermath, Func<Progress, Task> run)
    {
        using var progress = new Progress(Console.Error, !Console.IsErrorRedirected, TimeProvider.System);
        // The signal still ends the process: what is on disk is ready for that at any moment.
        using var notice = new StopNotice(
            stop => End(stop.IsKey ? "Interrupted." : "Terminated."), keepsRunning: false);
        return await runner.RunAsync(parsed, End, () => run(progress));

        void End(string cause)
        {
            progress.Note($"{DataCommand.ProgramName}: {cause}");
            if (aftermath() is { } left)
                progress.Note(left);
        }
    }
}
