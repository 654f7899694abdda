using System.CommandLine;
using System.Globalization;
using System.Text;
using Akka.Kv.Client;
using KvPlatform;

namespace KvCommands.Data;

/// <summary><c>akka-kv put</c>, <c>delete</c> and <c>increment</c>.</summary>
internal static class WriteCommands
{
    private static readonly TimeSpan LongestTtl = TimeSpan.FromDays(36_500);

    private static readonly Argument<string> Key = Operands.Key();

    private static readonly Argument<string?> Value = new("value")
    {
        Description = "stored as UTF-8; without it and --file, standard input is stored byte for byte",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string> ValueFile =
        new("--file") { Description = "file with the value; - is standard input", HelpName = "FILE" };

    private static readonly Option<TimeSpan?> Ttl = Duration.Option(
        "--ttl", "time until the value expires, such as 90s, 12h or 7d [default: never]", LongestTtl);

    private static readonly Argument<string?> Amount = new("amount")
    {
        Description = "a whole number; negative to subtract [default: 1]",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<TimeSpan?> CounterTtl = Duration.Option(
        "--ttl", "time until a new counter expires; an existing one keeps its expiry [default: never]", LongestTtl);

    private static readonly Option<bool> IfAbsent = DataCommand.Flag("--if-absent", "only if the key has no value");

    private static readonly Option<string> IfVersion =
        new("--if-version") { Description = "only if the value has this version, from --json", HelpName = "VERSION" };

    public static Command Put() =>
        new Command("put", "Stores a value") { Key, Value, ValueFile, Ttl, IfVersion, IfAbsent }.Running(PutAsync);

    public static Command Delete() =>
        new Command("delete", "Deletes a key; succeeds even if the key has no value") { Key, IfVersion }
            .Running(DeleteAsync);

    public static Command Increment() =>
        new Command("increment", "Adds to a counter atomically, and prints its new value") { Key, Amount, CounterTtl }
            .Running(IncrementAsync);

    private static async Task PutAsync(ParseResult parsed, KvClient client)
    {
        var key = Operands.CheckKey(parsed.GetRequiredValue(Key));
        var condition = ConditionOf(parsed);
        var value = ValueInput.Read(parsed.GetValue(Value), parsed.GetValue(ValueFile));
        Finish(parsed, key, condition, condition is null
            ? new(IsApplied: true, await client.PutAsync(key, value, parsed.GetValue(Ttl)))
            : await client.TryPutAsync(key, value, condition, parsed.GetValue(Ttl)));
    }

    private static async Task DeleteAsync(ParseResult parsed, KvClient client)
    {
        var key = Operands.CheckKey(parsed.GetRequiredValue(Key));
        var condition = ConditionOf(parsed);
        var result = new KvWriteResult(IsApplied: true, Version: null);
        if (condition is null)
            await client.DeleteAsync(key);
        else
            result = await client.TryDeleteAsync(key, condition);
        Finish(parsed, key, condition, result);
    }

    private static async Task IncrementAsync(ParseResult parsed, KvClient client)
    {
        var (key, amount) = (Operands.CheckKey(parsed.GetRequiredValue(Key)), parsed.GetValue(Amount) ?? "1");
        if (!long.TryParse(amount, NumberStyles.Integer, CultureInfo.InvariantCulture, out var by))
        {
            throw CommandFailure.Usage(
                $"The amount is '{amount}', but must be a whole number from {long.MinValue} to {long.MaxValue}.");
        }

        try
        {
            var sum = await client.IncrementAsync(key, by, parsed.GetValue(CounterTtl));
            var text = sum.ToString(CultureInfo.InvariantCulture);
            PrintApplied(parsed.GetValue(DataCommand.Json)
                ? new Row(key, Value: Encoding.UTF8.GetBytes(text)).ToLine(asJson: true)
                : text);
        }
        catch (KvOutcomeUnknownException e)
        {
            // The usual advice is to read the key, but a counter does not show whose increments it has.
            throw new CommandFailure(ExitCode.OutcomeUnknown, $"{e.Message} Repeating it could count twice.", e);
        }
    }

    private static KvCondition? ConditionOf(ParseResult parsed) =>
        (parsed.GetValue(IfVersion), parsed.GetValue(IfAbsent)) switch
        {
            (null, false) => null,
            (null, true) => KvCondition.Absent,
            (_, true) => throw CommandFailure.Usage("Give either --if-version or --if-absent, not both."),
            (var text, _) when KvVersion.TryParse(text.Trim(), out var version) => KvCondition.Version(version),
            (var text, _) => throw CommandFailure.Usage(
                $"--if-version is '{text}', but needs the 16 hexadecimal digits that get --json prints."),
        };

    private static void Finish(ParseResult parsed, string key, KvCondition? condition, KvWriteResult result)
    {
        if (!result.IsApplied)
        {
            var found = result.Version is { } version ? $"has version {version}" : "has no value";
            var expected = condition == KvCondition.Absent ? "no value" : condition?.ToString();
            throw new CommandFailure(
                ExitCode.ConditionFailed, $"Nothing was written: the key '{key}' {found}; expected {expected}.");
        }

        if (parsed.GetValue(DataCommand.Json))
            PrintApplied(new Row(key, result.Version).ToLine(asJson: true));
    }

    private static void PrintApplied(string line)
    {
        try
        {
            using var output = new Output();
            output.WriteLine(line);
        }
        catch (CommandFailure e)
        {
            // An exit code of 1 would promise that nothing was written.
            DataCommand.Report($"The write was applied. {e.Message}");
        }
    }
}
