using System.CommandLine.Completions;
using System.CommandLine.Parsing;

namespace KvCommands.Completion;

/// <summary>What may be typed at the cursor. It follows from the commands' own definitions, and asks no ring.</summary>
/// <param name="WantsFiles">The shell is to add the names of files.</param>
internal sealed record Suggestions(IReadOnlyList<string> Words, bool WantsFiles)
{
    /// <param name="before">The whole arguments before the cursor.</param>
    /// <param name="typed">The beginning of the one at the cursor.</param>
    public static Suggestions For(Command root, IReadOnlyList<string> before, string typed)
    {
        // The parse result's own completions match anywhere in a word, and cannot tell that a file is wanted.
        var parsed = root.Parse(before, new() { ResponseFileTokenReplacer = null, EnablePosixBundling = false });
        if (parsed.Tokens is [.., { Type: TokenType.Option } last] && ValuedOption(parsed, last.Value) is { } option)
            return ValuesOf(option, typed);
        var allowsOptions = !parsed.Tokens.Any(token => token.Type == TokenType.DoubleDash);
        if (allowsOptions && typed.Split('=', 2) is [var name, var value] && ValuedOption(parsed, name) is { } joined)
            return ValuesOf(joined, value);

        var command = parsed.CommandResult.Command;
        var given = parsed.CommandResult.Tokens.Count;
        if (allowsOptions && typed.StartsWith('-'))
            return Matching(NamesOf(command), typed, wantsFiles: false);
        var next = command.Arguments
            .Where((argument, index) => index == given || (index < given && argument.Arity.MaximumNumberOfValues > 1))
            .ToList();
        return Matching(
            command.Subcommands.Where(one => !one.Hidden).Select(one => one.Name).Concat(next.SelectMany(NamesOf)),
            typed,
            wantsFiles: next.Any(argument => argument.Name is "file" or "place" or "command"));
    }

    private static Option? ValuedOption(ParseResult parsed, string name)
    {
        for (var result = parsed.CommandResult; result is not null; result = result.Parent as CommandResult)
        {
            if (result.Command.Options.FirstOrDefault(one => one.Name == name || one.Aliases.Contains(name)) is { } own)
                return own.Arity.MinimumNumberOfValues > 0 ? own : null;
        }

        return null;
    }

    /// <summary>An option's help shows what it takes, as <c>FILE</c> or <c>csv|jsonl</c>.</summary>
    private static Suggestions ValuesOf(Option option, string typed) => Matching(
        option.HelpName?.Split('|') is [_, _, ..] choices ? choices : NamesOf(option),
        typed,
        wantsFiles: option.HelpName?.Split('.')[0] is "FILE" or "FOLDER");

    /// <summary>Without <c>-?</c>, which is a pattern to a shell.</summary>
    private static IEnumerable<string> NamesOf(Symbol symbol) =>
        symbol.GetCompletions(CompletionContext.Empty).Select(item => item.Label).Where(label => label != "-?");

    private static Suggestions Matching(IEnumerable<string> words, string typed, bool wantsFiles) => new(
        [.. words.Where(word => word.StartsWith(typed, StringComparison.Ordinal)).Distinct().Order()], wantsFiles);
}
