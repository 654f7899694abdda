using System.CommandLine;
using System.Text.RegularExpressions;
using KvTesting.Releases;

namespace KvBench.Grid;

internal static class GridCommand
{
    public static Command Create()
    {
        var options = new CommandOptions(
            new Command("clients", "each client beside its last release, on slow and distant links"));
        string[] names = [.. ClientKind.All.Select(kind => kind.Name)];
        var clients = options.Add(
            Several("--clients", names).AcceptOnlyFromAmong(names), "'python' is the blocking style");
        var releases = options.Add(
            Several("--releases", [LastRelease.Commit]), "the commits to compare with, or 'none'");
        var cells = options.Add(CellsOption(), "a regular expression for the names of the cells, such as '^get 2KB'");
        var atOnce = options.Number("--at-once", "cells that run side by side", 12);
        var build = options.Build();
        return options.Runs(async () =>
        {
            using var benchmark = new GridBenchmark(Matching(cells()!), atOnce(), options.Cancellation);
            var kinds = ClientKind.All.Where(kind => clients()!.Contains(kind.Name));
            return await benchmark.Run(kinds, [.. releases()!.Except(["none"])], build());
        });
    }

    private static Option<string[]> Several(string name, string[] usual) =>
        new(name) { AllowMultipleArgumentsPerToken = true, DefaultValueFactory = _ => usual };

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
