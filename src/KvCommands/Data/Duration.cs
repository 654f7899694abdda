namespace KvCommands.Data;

/// <summary>A length of time. It needs a unit: the HTTP API counts milliseconds, most tools seconds.</summary>
internal static class Duration
{
    public static TimeSpan LongestTtl { get; } = TimeSpan.FromDays(36_500);

    public static Option<TimeSpan?> Option(string name, string description, TimeSpan longest) => new(name)
    {
        Description = description,
        HelpName = "DURATION",
        CustomParser = given =>
        {
            try
            {
                return Read(name, given.Tokens[^1].Value, longest);
            }
            catch (CommandFailure e)
            {
                given.AddError(e.Message);
                return null;
            }
        },
    };

    /// <exception cref="CommandFailure">It is no duration, or out of range.</exception>
    public static TimeSpan Read(string name, string text, TimeSpan longest)
    {
        var milliseconds = MillisecondsIn(text);
        if (milliseconds >= 1 && milliseconds <= longest.TotalMilliseconds)
            return TimeSpan.FromMilliseconds(Math.Round(milliseconds.Value));
        throw CommandFailure.Usage(milliseconds is null
            ? $"{name} is '{text}', but must be one positive number with one unit (ms, s, m, h or d), such as 90s."
            : $"{name} is {text}, but must be between 1ms and {longest.Days}d.");
    }

    /// <returns>Null if it is no duration.</returns>
    public static double? MillisecondsIn(string text)
    {
        var end = text.AsSpan().LastIndexOfAnyInRange('0', '9') + 1;
        long? unit = text[end..].Trim() switch
        {
            "ms" => 1,
            "s" => TimeSpan.MillisecondsPerSecond,
            "m" => TimeSpan.MillisecondsPerMinute,
            "h" => TimeSpan.MillisecondsPerHour,
            "d" => TimeSpan.MillisecondsPerDay,
            _ => null,
        };
        return double.TryParse(text[..end], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count)
            ? count * unit
            : null;
    }
}
