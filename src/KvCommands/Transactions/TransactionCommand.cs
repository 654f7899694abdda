namespace KvCommands.Transactions;

/// <summary><c>akka-kv transaction</c>.</summary>
internal static class TransactionCommand
{
    private static readonly Option<string> Source = new("--file")
    {
        Description = "JSON as for /v0/transaction, but value and ifValue are named valueBase64 and ifValueBase64 "
            + "[default: standard input]",
        HelpName = "FILE",
    };

    public static Command Create() =>
        new CommandWithExamples(
            "transaction", "Applies checks, gets, puts, deletes and adds of several keys: all or none",
            "transaction --file transfer.json --json",
            """transaction <<< '{"operations":[{"op":"delete","key":"a"},{"op":"put","key":"b","text":"hi"}]}'""",
            """transaction <<< '{"operations":[{"op":"add","key":"a","by":-5,"min":0},"""
            + """{"op":"add","key":"b","by":5}]}'""")
        {
            Source, Warnings.AlwaysStrict,
        }.Running(RunAsync);

    private static async Task RunAsync(ParseResult parsed, KvClient client)
    {
        var file = parsed.GetValue(Source);
        if (file is null && !Console.IsInputRedirected)
            throw CommandFailure.Usage("The transaction is missing. Give its JSON with --file, or through a pipe.");
        var operations = TransactionInput.Read(ValueInput.Read(argument: null, file).ToArray());
        var result = await SendAsync(client, operations);
        if (TransactionText.Refusal(operations, result) is { } refusal)
            throw refusal;
        Print(operations, result.Results, parsed.GetValue(DataCommand.Json));
    }

    private static async Task<KvTransactionResult> SendAsync(KvClient client, List<KvOperation> operations)
    {
        try
        {
            return await CommandFailure.FromOptions(() => client.TransactAsync(operations));
        }
        catch (KvOutcomeUnknownException e)
        {
            // The usual advice is about a single key.
            throw new CommandFailure(
                ExitCode.OutcomeUnknown,
                $"{e.Message} All or none of it applies. Repeat it only if a condition keeps it from applying twice.",
                e);
        }
    }

    private static void Print(List<KvOperation> operations, IReadOnlyList<KvResult> results, bool asJson)
    {
        var lines = TransactionText.Lines(operations, results, asJson);
        if (lines.Length == 0)
            return;
        if (operations.Exists(operation => operation.Writes))
        {
            Output.PrintApplied(lines);
            return;
        }

        using var output = new Output();
        output.WriteLine(lines);
    }
}
