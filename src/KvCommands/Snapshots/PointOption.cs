using System.Text.RegularExpressions;

namespace KvCommands.Snapshots;

/// <summary><c>--at</c>. It takes no relative time, which would move between a dry run and the real one.</summary>
internal static partial class PointOption
{
    /// <param name="verb">What the command does with the point.</param>
    public static Option<DateTimeOffset?> Create(string verb, bool isRequired = false) => Named(
        "--at",
        $"{verb} the newest point no later than this, such as 2030-01-31T12:00:00Z"
        + (isRequired ? "" : " [default: the newest point]"),
        isRequired);

    /// <summary>Any option that takes such a time.</summary>
    public static Option<DateTimeOffset?> Named(string name, string description, bool isRequired = false) => new(name)
    {
        Description = description,
        HelpName = "TIME",
        Required = isRequired,
        CustomParser = given =>
        {
            var text = given.Tokens[^1].Value;
            if (Cells.TryParseTime(Simplified(text), out var time))
                return time;
            given.AddError(
                $"{name} is {Cells.Quote(text)}, but must be an ISO 8601 time with a zone, "
                + "such as 2030-01-31T12:00:00Z.");
            return null;
        },
    };

    /// <summary>The command <c>date</c> prints nanoseconds, and PostgreSQL a zone without minutes.</summary>
    private static string Simplified(string time) => WholeHours().Replace(Fraction().Replace(time, ".$1"), "$0:00");

    [GeneratedRegex("[.,]([0-9]{1,7})[0-9]*")]
    private static partial Regex Fraction();

    [GeneratedRegex("[+-][0-9]{2}$")]
    private static partial Regex WholeHours();
}
