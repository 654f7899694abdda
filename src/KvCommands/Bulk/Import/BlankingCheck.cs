namespace KvCommands.Bulk.Import;

/// <summary>
/// Keeps an input without values, such as that of <c>etcdctl get --keys-only</c>, from blanking those in the ring. An
/// input is read only once, so it counts as one without values until it has shown one.
/// </summary>
internal sealed class BlankingCheck(KvClient client, ImportSettings settings)
{
    private bool _hasValues;

    /// <summary>Passes on a record of the input, also one that is not going to be written.</summary>
    public Item Observe(Item item)
    {
        _hasValues |= item.HasValue;
        return item;
    }

    /// <exception cref="CommandFailure">Writing these keys would blank a value unasked.</exception>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public async Task RequireHarmlessAsync(IEnumerable<string> keys)
    {
        if (_hasValues || settings.NoOverwrite || settings.AllowBlanking)
            return;
        await foreach (var entry in CurrentValues.ReadAsync(client, keys))
        {
            if (entry.Value.Length > 0)
                throw Refusal(entry.Key);
        }
    }

    private static CommandFailure Refusal(string key) => new(
        ExitCode.Failure,
        $"The input has no values so far, and would blank the value of the key {Cells.Quote(key)}. No value was "
        + "blanked. Export again with values (for etcdctl, without --keys-only), or add --no-overwrite to import only "
        + "new keys, or --allow-blanking to replace values with empty ones.");
}
