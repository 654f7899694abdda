namespace KvCommands.Snapshots;

/// <summary><c>--at</c>. It takes no relative time, which would move between a dry run and the real one.</summary>
internal static class PointOption
{
    /// <param name="verb">What the command does with the point.</param>
    public static Option<DateTimeOffset?> Create(string verb, bool isRequired = false) => new("--at")
    {
        Description = $"{verb} the newest point no later than this, such as 2030-01-31T12:00:00Z"
            + (isRequired ? "" : " [default: the newest point]"),
        HelpName = "TIME",
        Required = isRequired,
        CustomParser = given =>
        {
            var text = given.Tokens[^1].Value;
            if (Cells.TryParseTime(text, out var time))
                return time;
            given.AddError(
                $"--at is {Cells.Quote(text)}, but must be an ISO 8601 time with a zone, "
                + "such as 2030-01-31T12:00:00Z.");
            return null;
        },
    };
}
