namespace KvCommands.Data;

/// <summary><c>akka-kv get</c>.</summary>
internal static class GetCommand
{
    private static readonly Argument<string> Key = Operands.Key();

    public static Command Create() =>
        new Command("get", "Prints the value of a key, byte for byte if redirected") { Key }.Running(RunAsync);

    private static async Task RunAsync(ParseResult parsed, KvClient client)
    {
        var key = Operands.CheckKey(parsed.GetRequiredValue(Key));
        var entry = await client.GetAsync(key)
            ?? throw new CommandFailure(ExitCode.NotFound, $"The key '{key}' has no value.");
        using var output = new Output();
        if (parsed.GetValue(DataCommand.Json))
            output.WriteLine(Row.Of(entry).ToLine(asJson: true));
        else if (output.IsTerminal)
            output.WriteLine(Escaping.Page(entry.Value is [.. var lines, (byte)'\n'] ? lines : entry.Value));
        else
            output.Write(entry.Value);
    }
}
