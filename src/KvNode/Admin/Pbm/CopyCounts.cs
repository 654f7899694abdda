using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;

namespace KvNode.Admin.Pbm;

/// <summary>Arguments and options that give a number of copies, or <c>all</c>.</summary>
internal static class CopyCounts
{
    public static Argument<int> Argument(string name, string description) =>
        new(name) { Description = description, CustomParser = Parse };

    public static Option<int?> Option(string name, string description) =>
        new(name) { Description = description, HelpName = "n|all", CustomParser = given => Parse(given) };

    private static int Parse(ArgumentResult given)
    {
        var word = given.Tokens[0].Value;
        if (word.Equals("all", StringComparison.OrdinalIgnoreCase))
            return RingCopies.All;
        if (!int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var copies)
            || copies is < 1 or > RingCopies.All)
            given.AddError($"'{word}' is not a number of copies: use 1 to {RingCopies.All}, or all");
        return copies;
    }
}
