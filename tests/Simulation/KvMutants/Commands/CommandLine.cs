using System.CommandLine;

namespace KvMutants.Commands;

/// <summary>The command and its options.</summary>
internal static class CommandLine
{
    private static readonly Argument<string[]> Names = new("name")
    {
        Description = "which seeded bugs [default: all]",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private static readonly Option<int?> Seeds =
        new("--seeds") { Description = "the most seeds for each [default: its own limit]" };

    private static readonly Option<ulong> FirstSeed =
        new("--first-seed") { Description = "the first one", DefaultValueFactory = _ => 1 };

    public static RootCommand Create()
    {
        Names.AcceptOnlyFromAmong([.. Mutants.All.Select(mutant => mutant.Name)]);
        var command = new RootCommand("Puts bugs into the store, one at a time, and runs the simulation until a "
            + "checker objects, or the test that the bug names. The exit status is 1 when one was not found")
        {
            Names, Seeds, FirstSeed,
        };
        command.SetAction((parsed, _) =>
            SearchCommand.Run(parsed.GetValue(Names)!, parsed.GetValue(FirstSeed), parsed.GetValue(Seeds)));
        return command;
    }
}
