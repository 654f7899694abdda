using System.CommandLine;
using System.CommandLine.Parsing;

namespace KvNode.Admin.Pbm;

/// <summary>Options that name a zone. Their values are canonical.</summary>
internal static class ZoneOption
{
    public static Option<string?> One(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "zone",
        CustomParser = given => Parse(given.Tokens[0].Value, given),
    };

    public static Option<string[]> Many(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "zone",
        AllowMultipleArgumentsPerToken = true,
        CustomParser = given => [.. given.Tokens.Select(word => Parse(word.Value, given)).OfType<string>()],
    };

    private static string? Parse(string word, ArgumentResult given)
    {
        var zone = ZoneName.Parse(word);
        if (zone is null)
            given.AddError($"'{word}' is not a zone: use {ZoneName.Rule}");
        return zone;
    }
}
