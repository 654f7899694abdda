using System.Text.RegularExpressions;

namespace Pbm;

/// <summary>
/// Splits a line at whitespace, as a shell does. Inside double quotes, \" and \\ are escapes; inside single quotes,
/// everything is literal. The splitter of System.CommandLine knows only double quotes, and loses text at an embedded
/// quote.
/// </summary>
internal static partial class CommandWords
{
    /// <summary>Null if a quote is not closed.</summary>
    public static string[]? Split(string line) => Line().Match(line) is { Success: true } match
        ? [.. match.Groups["word"].Captures.Select(word => Part().Replace(word.Value, Unquote))]
        : null;

    private static string Unquote(Match part) => part.Value[0] switch
    {
        '"' => Escape().Replace(part.Value[1..^1], "$1"),
        '\'' => part.Value[1..^1],
        _ => part.Value,
    };

    [GeneratedRegex("""^\s*(?:(?<word>(?>"(?>\\["\\]|[^"])*"|'[^']*'|[^\s"'])+)(?:\s+|$))*$""")]
    private static partial Regex Line();

    [GeneratedRegex(""" "(?>\\["\\]|[^"])*"|'[^']*'|[^"']+""", RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Part();

    [GeneratedRegex("""\\(["\\])""")]
    private static partial Regex Escape();
}
