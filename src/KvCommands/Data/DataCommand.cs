using Microsoft.Extensions.Logging;

namespace KvCommands.Data;

/// <summary>What the commands for single keys, list and watch add to a <see cref="CommandRunner"/>.</summary>
internal static class DataCommand
{
    /// <summary>The program's name in help texts and messages, however it was started.</summary>
    public const string ProgramName = "akka-kv";

    public static CommandRunner Runner { get; } = new(TimeSpan.FromSeconds(10), "how long to try, such as 500ms or 1m")
    {
        AdviceIfUnknown = " The write can still apply later, even if the key looks unchanged now. "
            + "If it had --if-version, a repeat is safe, but exits with 6 if this write has applied. "
            + "Any other repeat can undo a later write, so risk it only if no other client writes the key.",
    };

    public static Option<bool> Json { get; } = Flag("--json", "print JSON, one object per line, with versions");

    /// <summary>An option that never takes the next argument, not even a key or value that reads "true".</summary>
    public static Option<bool> Flag(string name, string description, params string[] aliases) =>
        new(name, aliases) { Description = description, Arity = ArgumentArity.Zero };

    /// <summary>Adds the shared options, and the action.</summary>
    public static Command Running(
        this Command command, Func<ParseResult, KvClient, Task> run, ILoggerFactory? log = null,
        bool followsNewRing = false)
    {
        command.Add(Json);
        Runner.AddRingOptions(command);
        command.SetAction(parsed => Runner.RunAsync(parsed, Report, async () =>
        {
            using var client = Connect(parsed, log, followsNewRing);
            await run(parsed, client);
        }));
        return command;
    }

    /// <exception cref="CommandFailure">The options are wrong.</exception>
    public static KvClient Connect(ParseResult parsed, ILoggerFactory? log, bool followsNewRing = false)
    {
        var options = Runner.ClientOptionsIn(parsed);
        options.LoggerFactory = log;
        options.SuggestFollowing(followsNewRing);
        // A node that hangs must leave time for another.
        options.AttemptTimeout = options.Nodes.Count > 1 ? options.Timeout / 2 : options.Timeout;
        return CommandRunner.Connect(options);
    }

    /// <summary>Writes one line to standard error.</summary>
    public static void Report(string message)
    {
        using var errors = ConsoleText.OpenError();
        errors.Write(Encoding.UTF8.GetBytes($"{ProgramName}: {Escaping.Message(message)}\n"));
    }
}
