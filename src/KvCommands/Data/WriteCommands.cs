using System.CommandLine.Completions;

namespace KvCommands.Data;

/// <summary><c>akka-kv put</c> and <c>expire</c>, and the <c>delete</c> of one key.</summary>
internal static class WriteCommands
{
    private const string Never = "never";

    private static readonly Argument<string> Key = Operands.Key();

    private static readonly Argument<string?> Value = new("value")
    {
        Description = "stored as UTF-8; without it and --file, standard input is stored byte for byte",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string> ValueFile =
        new("--file") { Description = "file with the value; - is standard input", HelpName = "FILE" };

    private static readonly Option<TimeSpan?> Ttl = Duration.Option(
        "--ttl", "time until the value expires, such as 90s, 12h or 7d [default: never]", Duration.LongestTtl);

    private static readonly Argument<string> NewTtl = new("duration")
    {
        Description = $"time from now, such as 90s, 12h or 7d; '{Never}' removes the expiry",
        // Or the help would show the suggestion as the only choice.
        HelpName = "duration",
        CompletionSources = { _ => [new CompletionItem(Never)] },
    };

    private static readonly Option<bool> IfAbsent = DataCommand.Flag("--if-absent", "only if the key has no value");

    public static Option<string> IfVersion { get; } =
        new("--if-version") { Description = "only if the value has this version, from --json", HelpName = "VERSION" };

    public static Command Put() =>
        new CommandWithExamples(
            "put", "Stores a value", "put shop/name 'Corner Shop' --ttl 12h", "put shop/logo --file logo.png")
        {
            Key, Value, ValueFile, Ttl, IfVersion, IfAbsent, Warnings.AlwaysStrict,
        }.Running(PutAsync);

    public static Command Expire() =>
        new CommandWithExamples(
            "expire", "Changes when a value expires, and keeps the value",
            "expire sessions/ada 30m", $"expire sessions/ada {Never}")
        {
            Key, NewTtl, IfVersion,
        }.Running(ExpireAsync);

    public static async Task DeleteAsync(ParseResult parsed, KvClient client, string key)
    {
        var condition = ConditionOf(parsed);
        var result = new KvWriteResult(IsApplied: true, Version: null);
        if (condition is null)
            await client.DeleteAsync(key);
        else
            result = await client.TryDeleteAsync(key, condition);
        Finish(parsed, key, condition, result);
    }

    /// <param name="found">The version of the key's value, if it has one.</param>
    /// <param name="place">Follows the key's name.</param>
    public static CommandFailure FalseCondition(string key, KvCondition? condition, KvVersion? found, string place = "")
    {
        var state = found is { } version ? $"has version {version}" : "has no value";
        var expected = condition == KvCondition.Absent ? "no value"
            : condition == KvCondition.Present ? "a value"
            : condition?.ToString();
        var finding = condition?.Base64 is null ? $"{state}; expected {expected}"
            : found is null ? "is missing or has expired, but its condition needs a certain value"
            : "has another value than its condition needs";
        return new(ExitCode.ConditionFailed, $"Nothing was written: the key '{key}'{place} {finding}.");
    }

    private static async Task PutAsync(ParseResult parsed, KvClient client)
    {
        var key = Operands.CheckKey(parsed.GetRequiredValue(Key));
        var condition = ConditionOf(parsed);
        if (parsed.GetValue(IfVersion) is null)
            Operands.CheckNew(key, "The key", "Convert it to UTF-8. To replace such a key's value, add --if-version.");
        Operands.CheckNew(parsed.GetValue(Value), "The value", "Pass such a value with --file or through a pipe.");
        var value = ValueInput.Read(parsed.GetValue(Value), parsed.GetValue(ValueFile));
        if (OperandSlips.OfValue(parsed.GetValue(Value)) is { } slip)
            throw new CommandFailure(ExitCode.Failure, $"Nothing was written. {slip}");
        if (value.IsEmpty && parsed.GetValue(Value) is null)
        {
            var source = parsed.GetValue(ValueFile) is { } file and not "-" ? $"The file '{file}'" : "Standard input";
            throw new CommandFailure(
                ExitCode.Failure,
                $"Nothing was written. {source} is empty, which would empty the key '{key}'. Check the command that "
                + "wrote the input. If you want an empty value, give \"\" after the key.");
        }

        Finish(parsed, key, condition, condition is null
            ? new(IsApplied: true, await client.PutAsync(key, value, parsed.GetValue(Ttl)))
            : await client.TryPutAsync(key, value, condition, parsed.GetValue(Ttl)));
    }

    private static async Task ExpireAsync(ParseResult parsed, KvClient client)
    {
        var key = Operands.CheckKey(parsed.GetRequiredValue(Key));
        var text = parsed.GetRequiredValue(NewTtl);
        TimeSpan? ttl = text.Trim() == Never ? null : Duration.Read("The duration", text, Duration.LongestTtl);
        var condition = ConditionOf(parsed);
        var result = await client.TryExpireAsync(key, ttl, condition);
        if (!result.IsApplied && condition is null)
            throw new CommandFailure(ExitCode.NotFound, $"The key '{key}' has no value.");
        Finish(parsed, key, condition, result);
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
            throw FalseCondition(key, condition, result.Version);
        if (parsed.GetValue(DataCommand.Json))
            Output.PrintApplied(new Row(key, result.Version, result.ExpiresAt).ToLine(asJson: true));
    }
}
