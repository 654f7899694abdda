namespace KvCommands.Prefixes;

/// <summary>Deletes the keys under a prefix, or lists them for a dry run.</summary>
internal sealed class PrefixDeleter(BulkCommand command, string prefix) : IProgress<long>
{
    private const string Advice = "It is safe to repeat the command.";

    private long _deleted;

    private bool AsJson => command.Parsed.GetValue(DataCommand.Json);

    public async Task DeleteAsync()
    {
        // A signal's handler reads the count, while a page may be under way.
        command.Aftermath = () => $"Deleted {Keys(Interlocked.Read(ref _deleted))} so far, "
            + $"and the node may go on to delete the page that is under way. {Advice}";
        using var leftOut = new LeftOutNodes(command.Client);
        var count = await CountDeletesAsync();
        command.Progress.Clear();
        command.Progress.Warn(leftOut.DeletionWarning);
        Output.PrintApplied(AsJson ? ToJson(count) : count.ToString(CultureInfo.InvariantCulture));
    }

    public async Task ListAsync()
    {
        var closed = ClosedPipe.WaitAsync();
        var asJson = AsJson;
        var count = 0L;
        using var output = new Output();
        using var leftOut = new LeftOutNodes(command.Client);
        await foreach (var entry in command.Client.ListKeysOfAllNodesAsync(prefix))
        {
            if (closed.IsCompleted)
                return;
            output.WriteLine(Row.Of(entry).ToLine(asJson));
            count++;
            if (!output.IsTerminal)
                command.Progress.Show(count, share: null);
        }

        command.Progress.Clear();
        output.Flush();
        command.Progress.Warn(leftOut.ListingWarning);
        command.Progress.Note($"Would delete {Keys(count)}. Nothing was deleted.");
    }

    void IProgress<long>.Report(long value)
    {
        Interlocked.Exchange(ref _deleted, value);
        command.Progress.Show(value, share: null);
    }

    private static string Keys(long count) => count == 1 ? "1 key" : $"{count:N0} keys";

    private async Task<long> CountDeletesAsync()
    {
        try
        {
            return await command.Client.DeletePrefixAsync(prefix, this);
        }
        catch (KvOutcomeUnknownException e)
        {
            command.Aftermath = () => $"Deleted at least {Keys(Interlocked.Read(ref _deleted))}. {Advice}";
            // Only the cause: the count and the advice follow.
            throw new CommandFailure(ExitCode.OutcomeUnknown, (e.InnerException as KvException ?? e).Message, e);
        }
        catch (KvException e)
        {
            command.Aftermath = () => "Nothing was deleted." + (e is KvRefusedException ? "" : $" {Advice}");
            throw;
        }
    }

    private string ToJson(long count) => JsonLine.Of(json =>
    {
        json.WriteString("prefix", prefix);
        json.WriteNumber("deleted", count);
    });
}
