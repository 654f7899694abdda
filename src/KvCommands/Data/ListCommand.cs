namespace KvCommands.Data;

/// <summary><c>akka-kv list</c>.</summary>
internal static class ListCommand
{
    private static readonly PrefixOperand Prefix = new("list only keys with this prefix");

    private static readonly Option<bool> Values = DataCommand.Flag("--values", "print each value after its key");

    private static readonly Option<string> Limit = new("--limit") { Description = "stop after N keys", HelpName = "N" };

    private static readonly Option<string> After =
        new("--after") { Description = "only keys that sort after this one", HelpName = "KEY" };

    private static readonly Option<string> Delimiter = new("--delimiter")
    {
        Description = "list each folder once, in place of its keys; a folder's name ends with this text",
        HelpName = "TEXT",
    };

    private static readonly Option<bool> Null =
        DataCommand.Flag("--null", "end each key and value with NUL and escape nothing, as for xargs -0", "-0");

    public static Command Create() =>
        new CommandWithExamples(
            "list", "Lists keys in order, one per line", "list shop/ --values", "list shop/ --delimiter /")
        {
            Prefix.Argument, Prefix.Option, Values, Delimiter, Limit, After, Null,
        }.Running(RunAsync);

    private static async Task RunAsync(ParseResult parsed, KvClient client)
    {
        var asJson = parsed.GetValue(DataCommand.Json);
        var endsWithNul = parsed.GetValue(Null);
        if (asJson && endsWithNul)
            throw CommandFailure.Usage("Give either --json or --null, not both.");
        if (parsed.GetValue(Values) && parsed.GetValue(Delimiter) is not null)
            throw CommandFailure.Usage("Give either --values or --delimiter, not both.");
        var limit = Operands.Limit(parsed.GetValue(Limit));
        var listed = 0L;

        var closed = ClosedPipe.WaitAsync();
        using var output = new Output();
        using var leftOut = new LeftOutNodes(client);
        await foreach (var row in RowsOf(parsed, client))
        {
            if (endsWithNul && !output.IsTerminal)
                output.Write(EndedWithNul(row));
            else
                output.WriteLine(row.ToLine(asJson));
            if (++listed == limit || closed.IsCompleted)
                break;
        }

        output.Flush();
        Warnings.Note(leftOut.ListingWarning);
        if (listed == 0)
            Warnings.Note(OperandSlips.OfEmptyListing(Prefix.In(parsed)));
    }

    private static async IAsyncEnumerable<Row> RowsOf(ParseResult parsed, KvClient client)
    {
        var prefix = Prefix.In(parsed);
        var after = Operands.CheckLength(parsed.GetValue(After) ?? "", "--after");
        if (parsed.GetValue(Delimiter) is { } delimiter)
        {
            await foreach (var item in client.ListFolderAsync(prefix, Operands.CheckDelimiter(delimiter), after))
                yield return Row.Of(item);
        }
        else if (parsed.GetValue(Values))
        {
            await foreach (var entry in client.ListAsync(prefix, after))
                yield return Row.Of(entry);
        }
        else
        {
            await foreach (var entry in client.ListKeysAsync(prefix, after))
                yield return Row.Of(entry);
        }
    }

    /// <exception cref="CommandFailure">A NUL inside would pass for the start of another key.</exception>
    private static byte[] EndedWithNul(Row row)
    {
        var key = Encoding.UTF8.GetBytes(row.Key!);
        if (key.AsSpan().Contains((byte)0) || row.Value.AsSpan().Contains((byte)0))
        {
            throw new CommandFailure(
                ExitCode.Failure, $"The entry '{row.Key}' contains a NUL, which --null cannot print. Use --json.");
        }

        return row.Value is null ? [.. key, 0] : [.. key, 0, .. row.Value, 0];
    }
}
