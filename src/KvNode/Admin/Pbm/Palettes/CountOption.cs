using System.CommandLine;
using System.Globalization;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>An option whose value is a number from 1 up to a maximum.</summary>
internal static class CountOption
{
    public static Option<int?> Of(string name, string description, int usual, int max) => new(name)
    {
        Description = $"{description}, from 1 to {max} [default: {usual}]",
        HelpName = "number",
        CustomParser = given =>
        {
            var word = given.Tokens[0].Value;
            if (!int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || number < 1 || number > max)
                given.AddError($"{name} must be a number from 1 to {max}, not '{word}'");
            return number;
        },
    };
}
