using System.CommandLine;
using System.Globalization;
using System.Text;
using Akka.Kv.Client;
using KvPlatform;

namespace KvCommands.Data;

/// <summary><c>akka-kv list</c>.</summary>
internal static class ListCommand
{
    private static readonly Argument<string?> Prefix = new("prefix")
    {
        Description = "list only keys with this prefix",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<bool> Values = DataCommand.Flag("--values", "print each value after its key");

    private static readonly Option<string> Limit = new("--limit") { Description = "stop after N keys", HelpName = "N" };

    private static readonly Option<string> After =
        new("--after") { Description = "only keys that sort after this one", HelpName = "KEY" };

    private static readonly Option<bool> Null =
        DataCommand.Flag("--null", "end each key and value with NUL and escape nothing, as for xargs -0", "-0");

    public static Command Create() =>
        new Command("list", "Lists keys in order, one per line") { Prefix, Values, Limit, After, Null }
            .Running(RunAsync);

    private static async Task RunAsync(ParseResult parsed, KvClient client)
    {
        var (asJson, endsWithNul) = (parsed.GetValue(DataCommand.Json), parsed.GetValue(Null));
        if (asJson && endsWithNul)
            throw CommandFailure.Usage("Give either --json or --null, not both.");
        var left = long.MaxValue;
        if (parsed.GetValue(Limit) is { } limit
            && !(long.TryParse(limit, CultureInfo.InvariantCulture, out left) && left > 0))
            throw CommandFailure.Usage($"--limit is '{limit}', but must be a whole number of at least 1.");

        var closed = ClosedPipe.WaitAsync();
        using var output = new Output();
        await foreach (var row in RowsOf(parsed, client))
        {
            if (endsWithNul && !output.IsTerminal)
                output.Write(EndedWithNul(row));
            else
                output.WriteLine(row.ToLine(asJson));
            if (--left == 0 || closed.IsCompleted)
                break;
        }
    }

    private static async IAsyncEnumerable<Row> RowsOf(ParseResult parsed, KvClient client)
    {
        var prefix = Operands.CheckLength(parsed.GetValue(Prefix) ?? "", "The prefix");
        var after = Operands.CheckLength(parsed.GetValue(After) ?? "", "--after");
        if (parsed.GetValue(Values))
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
