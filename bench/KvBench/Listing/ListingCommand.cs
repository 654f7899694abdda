using System.CommandLine;

namespace KvBench.Listing;

/// <summary>The command <c>listing</c> and its own options.</summary>
internal static class ListingCommand
{
    private static readonly Option<int[]> Keys = new("--keys")
    {
        Description = "the store sizes to compare, each on a ring of its own",
        DefaultValueFactory = _ => [100_000, 1_000_000],
        AllowMultipleArgumentsPerToken = true,
    };

    public static Command Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var command = new Command("listing", "the cost of a page of /v0/keys, by the store's size") { Keys, output };
        command.Validators.Add(result =>
        {
            var given = result.GetResult(Keys)?.Tokens ?? [];
            if (given.Any(token => int.TryParse(token.Value, out var keys) && keys < 2000))
                result.AddError("--keys must be at least 2000");
        });
        command.SetAction(async parsed =>
            await report(parsed, await ListingBenchmark.Run(root(), parsed.GetValue(Keys)!)));
        return command;
    }
}
