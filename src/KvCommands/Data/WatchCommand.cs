namespace KvCommands.Data;

/// <summary><c>akka-kv watch</c>.</summary>
internal static class WatchCommand
{
    private static readonly Argument<string?> Key =
        new("key") { Description = Operands.Key().Description, Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<string> Prefix =
        new("--prefix") { Description = "watch all keys with this prefix; \"\" for every key", HelpName = "PREFIX" };

    public static Command Create() =>
        new Command("watch", "Prints the entries of a key or prefix, then each change, until Ctrl+C") { Key, Prefix }
            .Running(RunAsync, new WarningLog(DataCommand.Report), followsNewRing: true);

    private static async Task RunAsync(ParseResult parsed, KvClient client)
    {
        var events = (parsed.GetValue(Key), parsed.GetValue(Prefix)) switch
        {
            ({ } key, null) => WatchEvents.OfKey(key, client.WatchAsync(Operands.CheckKey(key))),
            (null, { } prefix) => WatchEvents.OfPrefix(
                client.WatchPrefixAsync(Operands.CheckLength(prefix, "The prefix"))),
            _ => throw CommandFailure.Usage("Give either a key or --prefix."),
        };
        await Operands.CheckUnlessStoredAsync(client, parsed.GetValue(Key) ?? "");
        Warnings.Note(OperandSlips.OfOneKey(parsed.GetValue(Key)));
        using var stop = new StopSignal();
        // A stop does not wait for the printing, which may be stuck at a reader that does not read.
        await await Task.WhenAny(
            stop.Given, ClosedPipe.WaitAsync(), PrintAsync(events, parsed.GetValue(DataCommand.Json)));
    }

    private static async Task PrintAsync(IAsyncEnumerable<Row> events, bool asJson)
    {
        await Task.Yield();
        using var output = new Output();
        await foreach (var row in events)
        {
            output.WriteLine(row.ToLine(asJson));
            output.Flush();
        }
    }
}
