namespace KvCommands.Transactions;

/// <summary>What the command says of a transaction's result.</summary>
internal static class TransactionText
{
    /// <summary>A line for each get and add; as JSON, for every operation.</summary>
    public static string Lines(List<KvOperation> operations, IReadOnlyList<KvResult> results, bool asJson) =>
        string.Join('\n', results
            .Where((_, index) => asJson || operations[index].IsGet || operations[index].Adds)
            .Select(result => RowOf(result).ToLine(asJson)));

    /// <returns>Null if it was applied.</returns>
    public static CommandFailure? Refusal(List<KvOperation> operations, KvTransactionResult result)
    {
        if (result.FailedOperation is not { } index)
            return null;
        var operation = operations[index];
        var place = $" of operations[{index}]";
        var key = operation.Key;
        var condition = operation.Condition;
        if (result.FoundCounter is { } counter)
        {
            var bound = operation.By < 0 ? $"min {operation.Min}" : $"max {operation.Max}";
            return IncrementCommand.AtBound(key, counter, operation.By, bound, place);
        }

        var failure = WriteCommands.FalseCondition(key, condition, result.FoundVersion, place);
        var isFence = condition?.Base64 is not null && key == Environment.GetEnvironmentVariable("KV_LOCK");
        return isFence ? new CommandFailure(failure.Code, $"{failure.Message} The lock was lost.") : failure;
    }

    private static Row RowOf(KvResult result) => result switch
    {
        { Entry: { } entry } => Row.Of(entry),
        { Counter: { } sum } =>
            new(result.Key, result.Version, Value: Encoding.UTF8.GetBytes(sum.ToString(CultureInfo.InvariantCulture))),
        _ => new(result.Key, result.Version),
    };
}
