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

    private static readonly Option<bool> Unaided = new("--unaided")
    {
        Description = "run only the default mix, without a bug's own options or test, and leave out the bugs that "
            + "break no guarantee or need PostgreSQL",
    };

    private static readonly Option<int?> Sample =
        new("--sample") { Description = "take only this many bugs, a fixed random sample; implies --unaided" };

    private static readonly Option<int?> Seeds = new("--seeds")
    {
        Description = $"the most seeds for each [default: its own limit, or {Mutant.UnaidedLimit} with --unaided]",
    };

    private static readonly Option<ulong> FirstSeed =
        new("--first-seed") { Description = "the first one", DefaultValueFactory = _ => 1 };

    public static RootCommand Create()
    {
        Names.AcceptOnlyFromAmong([.. Mutants.All.Select(mutant => mutant.Name)]);
        var command = new RootCommand("Puts bugs into the store, one at a time, and runs the simulation until a "
            + "checker objects, or the test that the bug names. The exit status is 1 when one was not found")
        {
            Names, Unaided, Sample, Seeds, FirstSeed,
        };
        command.SetAction((parsed, _) =>
            SearchCommand.Run(MutantsOf(parsed), parsed.GetValue(FirstSeed), parsed.GetValue(Seeds)));
        return command;
    }

    private static Mutant[] MutantsOf(ParseResult parsed)
    {
        var named = parsed.GetValue(Names) is { Length: > 0 } names ? names.Select(Mutants.Named) : null;
        if (!parsed.GetValue(Unaided) && parsed.GetValue(Sample) is null)
            return [.. named ?? Mutants.All];
        var sample = (named ?? UnaidedSample.Shuffled).Take(parsed.GetValue(Sample) ?? int.MaxValue);
        return [.. sample.Select(mutant => new Mutant(mutant.Name, mutant.Wrong, mutant.Edits))];
    }
}
