using System.CommandLine;
using System.CommandLine.Parsing;

namespace KvNode.Admin.Pbm;

/// <summary>Arguments and options that name nodes. Their values are canonical and distinct.</summary>
internal static class Addresses
{
    public static Argument<string[]> Argument(string name, string description, ArgumentArity arity) =>
        new(name) { Description = description, Arity = arity, CustomParser = Parse };

    public static Option<string[]> Option(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "address",
        AllowMultipleArgumentsPerToken = true,
        CustomParser = Parse,
    };

    private static string[] Parse(ArgumentResult given)
    {
        foreach (var word in given.Tokens.Where(word => NodeAddress.Parse(word.Value) is null))
            given.AddError($"'{word.Value}' is not a node address: use host:remote-port, as in 127.0.0.1:4053");
        return [.. given.Tokens.Select(word => NodeAddress.Canonical(word.Value)).Distinct()];
    }
}
