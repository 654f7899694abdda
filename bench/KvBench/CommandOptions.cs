using System.CommandLine;
using Calibration;

namespace KvBench;

/// <summary>Adds options to a command. Each method returns a way to read the option while the command runs.</summary>
internal sealed class CommandOptions(Command command)
{
    private ParseResult? _parsed;

    /// <summary>Set by Ctrl+C.</summary>
    public CancellationToken Cancellation { get; private set; }

    public Func<T?> Add<T>(Option<T> option, string description)
    {
        option.Description = description;
        command.Add(option);
        return () => _parsed!.GetValue(option);
    }

    public void Add(Command subcommand) => command.Add(subcommand);

    public Func<int> Number(string name, string description, int usual, int least = 1) =>
        Add(AtLeast(least, new Option<int>(name) { DefaultValueFactory = _ => usual }), description);

    public Func<int?> OptionalNumber(string name, string description) =>
        Add(AtLeast(1, new Option<int?>(name)), description);

    public Func<int[]> Numbers(string name, string description, int[] usual, int least = 1)
    {
        var option = new Option<int[]>(name)
        {
            DefaultValueFactory = _ => usual,
            AllowMultipleArgumentsPerToken = true,
        };
        return Add(AtLeast(least, option), description)!;
    }

    public Func<TimeSpan> Seconds(int usual, string name = "--seconds", string description = "length of each turn")
    {
        var seconds = Number(name, description, usual);
        return () => TimeSpan.FromSeconds(seconds());
    }

    public Func<TimeSpan> WarmUpLimit() =>
        Seconds(180, "--warm-up", "the most seconds of load that a store gets for its rate to become level");

    public Func<int> Rounds(int usual) => Number("--rounds", "how often each load is measured", usual);

    public Func<int> Connections() => Number("--connections", "open connections", 64);

    public Func<string[]> Settings(string description = "key=value for the nodes") =>
        Add(new Option<string[]>("--set"), description)!;

    /// <summary>The path of the <c>KvNode.dll</c> to measure.</summary>
    public Func<string> Build()
    {
        var file = Add(
            new Option<FileInfo>("--build").AcceptExistingOnly(),
            "a published KvNode.dll to measure instead of this repository's");
        return () => file()?.FullName ?? NodeRing.OwnBuild;
    }

    /// <param name="measure">Returns a report in Markdown.</param>
    public Command Runs(Func<Task<string>> measure)
    {
        var output = Add(new Option<string>("--output"), "also write the report to this Markdown file");
        command.SetAction(async (parsed, cancellation) =>
        {
            _parsed = parsed;
            Cancellation = cancellation;
            var report = $"{await measure()}\nThe machine's present speed: two threads exchange a cache line "
                + $"{CacheLine.HandOversPerSecond() / 1e6:F1} million times a second.\n";
            Console.WriteLine(report);
            if (output() is { } file)
                await File.WriteAllTextAsync(file, report, cancellation);
        });
        return command;
    }

    private static Option<T> AtLeast<T>(int least, Option<T> option)
    {
        option.Validators.Add(result =>
        {
            if (result.Tokens.Any(token => int.TryParse(token.Value, out var number) && number < least))
                result.AddError($"{option.Name} must be at least {least}");
        });
        return option;
    }
}
