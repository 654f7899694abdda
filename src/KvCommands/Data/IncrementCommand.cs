namespace KvCommands.Data;

/// <summary><c>akka-kv increment</c>.</summary>
internal static class IncrementCommand
{
    private static readonly Argument<string> Key = Operands.Key();

    private static readonly Argument<string?> Amount = new("amount")
    {
        Description = "a whole number; negative to subtract [default: 1]",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<TimeSpan?> Ttl = Duration.Option(
        "--ttl", "time until a new counter expires; an existing one keeps its expiry [default: never]",
        Duration.LongestTtl);

    private static readonly Option<string> Min =
        new("--min") { Description = "refuse a subtraction that would end below N", HelpName = "N" };

    private static readonly Option<string> Max =
        new("--max") { Description = "refuse an addition that would end above N", HelpName = "N" };

    public static Command Create() =>
        new CommandWithExamples(
            "increment", "Adds to a counter atomically, and prints its new value",
            "increment stock/tea -1 --min 0", "increment calls/ada --max 100 --ttl 1m")
        {
            Key, Amount, Ttl, Min, Max,
        }.Running(RunAsync);

    /// <param name="place">Follows the key's name.</param>
    public static CommandFailure AtBound(string key, long counter, long by, string bound, string place = "") => new(
        ExitCode.ConditionFailed,
        string.Create(
            CultureInfo.InvariantCulture,
            $"Nothing was written: the counter '{key}'{place} is {counter}, and adding {by} would pass {bound}."));

    private static async Task RunAsync(ParseResult parsed, KvClient client)
    {
        var key = Operands.CheckKey(parsed.GetRequiredValue(Key));
        await Operands.CheckUnlessStoredAsync(client, key);
        var by = Number("The amount", parsed.GetValue(Amount)) ?? 1;
        var (min, max) = (Number("--min", parsed.GetValue(Min)), Number("--max", parsed.GetValue(Max)));
        if (min > max)
            throw CommandFailure.Usage($"--min is {min}, but must be at most --max, which is {max}.");

        KvIncrementResult result;
        try
        {
            result = await client.TryIncrementAsync(key, by, min, max, parsed.GetValue(Ttl));
        }
        catch (KvOutcomeUnknownException e)
        {
            // The usual advice does not fit: a repeated increment can count twice, even without other writers.
            throw new CommandFailure(ExitCode.OutcomeUnknown, $"{e.Message} Repeating it could count twice.", e);
        }

        if (!result.IsApplied)
            throw AtBound(key, result.Counter, by, by < 0 ? $"--min {min}" : $"--max {max}");
        var counter = result.Counter.ToString(CultureInfo.InvariantCulture);
        Output.PrintApplied(parsed.GetValue(DataCommand.Json)
            ? new Row(key, Value: Encoding.UTF8.GetBytes(counter)).ToLine(asJson: true)
            : counter);
    }

    private static long? Number(string what, string? text)
    {
        if (text is null)
            return null;
        return long.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw CommandFailure.Usage(
                $"{what} is '{text}', but must be a whole number from {long.MinValue} to {long.MaxValue}.");
    }
}
