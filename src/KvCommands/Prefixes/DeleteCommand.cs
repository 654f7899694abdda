namespace KvCommands.Prefixes;

/// <summary><c>akka-kv delete</c>, of a key or of a prefix.</summary>
internal static class DeleteCommand
{
    private static readonly Argument<string?> Key =
        new("key") { Description = Operands.Key().Description, Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<string> Prefix = new("--prefix")
    {
        Description = "delete all keys with this prefix, and print their number; it must not be empty",
        HelpName = "PREFIX",
    };

    private static readonly Option<bool> DryRun =
        DataCommand.Flag("--dry-run", "with --prefix: list the keys, and delete nothing");

    public static Command Create()
    {
        var command = new CommandWithExamples(
            "delete", "Deletes a key or all keys with a prefix; succeeds even if there is none",
            "delete shop/name", "delete --prefix tmp/ --dry-run", "delete --prefix tmp/")
        {
            Key, WriteCommands.IfVersion, Prefix, DryRun, DataCommand.Json,
        };
        DataCommand.Runner.AddRingOptions(command);
        command.SetAction(parsed => parsed.GetValue(Prefix) is null
            ? DataCommand.Runner.RunAsync(parsed, DataCommand.Report, () => DeleteKeyAsync(parsed))
            : BulkCommand.RunAsync(parsed, DataCommand.Runner, DeletePrefixAsync));
        return command;
    }

    /// <exception cref="CommandFailure">The line does not name just one key.</exception>
    public static string KeyIn(ParseResult parsed) => parsed.GetValue(DryRun)
        ? throw CommandFailure.Usage("--dry-run needs --prefix.")
        : Operands.CheckKey(parsed.GetValue(Key) ?? throw CommandFailure.Usage("Give either a key or --prefix."));

    /// <param name="arguments">As they were given: the parser does not tell <c>--prefix=-a</c> from two.</param>
    /// <exception cref="CommandFailure">The line may not mean what it says.</exception>
    public static string PrefixIn(ParseResult parsed, IEnumerable<string> arguments)
    {
        var prefix = parsed.GetValue(Prefix) ?? "";
        if (prefix.Length == 0)
            throw CommandFailure.Usage("The prefix is empty, which would delete every key. Is a variable unset?");
        PrefixOperand.RequireGiven(prefix, arguments);
        if (parsed.GetValue(Key) is not null)
            throw CommandFailure.Usage("Give either a key or --prefix, not both. Quote a prefix that has spaces.");
        if (parsed.GetValue(WriteCommands.IfVersion) is not null)
            throw CommandFailure.Usage("Give either --if-version or --prefix, not both: a version is that of one key.");
        return Operands.CheckLength(prefix, "The prefix");
    }

    private static async Task DeleteKeyAsync(ParseResult parsed)
    {
        var key = KeyIn(parsed);
        Warnings.Note(OperandSlips.OfOneKey(key));
        using var client = DataCommand.Connect(parsed, log: null);
        await Operands.CheckUnlessStoredAsync(client, key);
        await WriteCommands.DeleteAsync(parsed, client, key);
    }

    private static Task DeletePrefixAsync(BulkCommand command)
    {
        var deleter = new PrefixDeleter(command, PrefixIn(command.Parsed, Environment.GetCommandLineArgs()));
        return command.Parsed.GetValue(DryRun) ? deleter.ListAsync() : deleter.DeleteAsync();
    }
}
