using System.CommandLine;

namespace KvBench.Conditions;

/// <summary>The command <c>conditions</c> and its own options.</summary>
internal static class ConditionCommand
{
    private static readonly Option<int> Seconds =
        new("--seconds") { Description = "length of each run", DefaultValueFactory = _ => 2 };

    private static readonly Option<int> Rounds =
        new("--rounds") { Description = "how often each load is measured", DefaultValueFactory = _ => 6 };

    private static readonly Option<FileInfo> Baseline = new Option<FileInfo>("--baseline")
    {
        Description = "the published KvNode.dll of another build: also compare plain PUT and GET with it",
    }.AcceptExistingOnly();

    private static readonly Option<string?> Only = new Option<string?>("--only") { Description = "measure one topic" }
        .AcceptOnlyFromAmong(ConditionBenchmark.Topics);

    /// <param name="output">An option that other commands have, too.</param>
    /// <param name="root">The repository.</param>
    /// <param name="report">Takes the result.</param>
    public static Command Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var command = new Command("conditions", "conditional writes and increments, beside plain writes")
        {
            Seconds, Rounds, Baseline, Only, output,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(Only)?.Tokens is [{ Value: "plain" }] && result.GetResult(Baseline) is null)
                result.AddError("--only plain needs --baseline");
        });
        command.SetAction(async parsed =>
        {
            var benchmark = new ConditionBenchmark(
                root(), TimeSpan.FromSeconds(parsed.GetValue(Seconds)), parsed.GetValue(Rounds));
            await report(parsed, await benchmark.Run(parsed.GetValue(Baseline)?.FullName, parsed.GetValue(Only)));
        });
        return command;
    }
}
