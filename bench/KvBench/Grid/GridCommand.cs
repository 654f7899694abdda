using System.CommandLine;
using System.Text.RegularExpressions;

namespace KvBench.Grid;

internal static class GridCommand
{
    private const string EveryRelease = "all";

    public static Command Create()
    {
        var options = new CommandOptions(
            new Command("clients", "each client beside its releases, on slow and distant links"));
        string[] names = [.. ClientKind.All.Select(kind => kind.Name)];
        string[] commits = [.. ClientKind.All.SelectMany(kind => kind.Releases).Distinct()];
        var clients = options.Add(Choice("--clients", names, names), "'python' is the blocking style");
        var releases = options.Add(
            Choice("--releases", [.. commits, EveryRelease], commits[..3]), "the commits to compare with");
        var cells = options.Add(CellsOption(), "a regular expression for the names of the cells, such as '^get 2KB'");
        var atOnce = options.Number("--at-once", "cells that run side by side", 12);
        var build = options.Build();
        return options.Runs(async () =>
        {
            using var benchmark = new GridBenchmark(Matching(cells()!), atOnce(), options.Cancellation);
            return await benchmark.Run(
                ClientKind.All.Where(kind => clients()!.Contains(kind.Name)),
                releases()!.Contains(EveryRelease) ? commits : releases()!, build());
        });
    }

    private static Option<string[]> Choice(string name, string[] allowed, string[] usual) =>
        new Option<string[]>(name) { AllowMultipleArgumentsPerToken = true, DefaultValueFactory = _ => usual }
            .AcceptOnlyFromAmong(allowed);

    private static Option<string> CellsOption()
    {
        var option = new Option<string>("--cells") { DefaultValueFactory = _ => "." };
        option.Validators.Add(result =>
        {
            try
            {
                if (Matching(result.GetValueOrDefault<string>()) is [])
                    result.AddError($"--cells matches none of:\n{string.Join('\n', Cell.All.Select(c => c.Name))}");
            }
            catch (RegexParseException error)
            {
                result.AddError($"--cells must be a regular expression. {error.Message}");
            }
        });
        return option;
    }

    private static Cell[] Matching(string pattern) => [.. Cell.All.Where(cell => Regex.IsMatch(cell.Name, pattern))];
}
