using System.CommandLine;
using System.Text;
using Akka.Kv.Client;
using Microsoft.Extensions.Logging;

namespace KvNode.Commands.Data;

/// <summary>What get, put, delete, list and watch share: options, the client, and how a failure ends them.</summary>
internal static class DataCommand
{
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(10);

    private static readonly Option<TimeSpan?> Timeout = Duration.Option(
        "--timeout", "how long to try, such as 500ms or 1m [default: 10s]", longest: TimeSpan.FromDays(1));

    public static Option<bool> Json { get; } = Flag("--json", "print JSON, one object per line, with versions");

    /// <summary>An option that never takes the next argument, not even a key or value that reads "true".</summary>
    public static Option<bool> Flag(string name, string description, params string[] aliases) =>
        new(name, aliases) { Description = description, Arity = ArgumentArity.Zero };

    /// <summary>Adds the shared options, and the action.</summary>
    public static Command Running(
        this Command command, Func<ParseResult, KvClient, Task> run, ILoggerFactory? log = null)
    {
        foreach (var option in (Option[])[Json, RingOptions.Url, RingOptions.Ca, Timeout])
            command.Add(option);
        command.SetAction(async parsed =>
        {
            try
            {
                Operands.Check(parsed);
                using var client = CommandFailure.FromOptions(() => Connect(parsed, log));
                await run(parsed, client);
                return ExitCode.CleanStop;
            }
            catch (Exception e) when (e is CommandFailure or KvException or IOException)
            {
                var (code, advice) = CommandFailure.Judge(e, " Read the key before you repeat the command.");
                Report(e.Message + advice);
                return code;
            }
        });
        return command;
    }

    /// <summary>Writes one line to standard error.</summary>
    public static void Report(string message)
    {
        using var errors = Console.OpenStandardError();
        errors.Write(Encoding.UTF8.GetBytes($"{CommandLine.Name}: {Escaping.Message(message)}\n"));
    }

    private static KvClient Connect(ParseResult parsed, ILoggerFactory? log)
    {
        var options = RingOptions.Read(parsed);
        options.LoggerFactory = log;
        options.Timeout = parsed.GetValue(Timeout) ?? DefaultTimeout;
        // A node that hangs must leave time for another.
        options.AttemptTimeout = options.Nodes.Count > 1 ? options.Timeout / 2 : options.Timeout;
        return new(options);
    }
}
