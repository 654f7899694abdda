namespace KvNode.Transactions.Rules;

/// <summary>Reads keys, and resolves the intents that it meets. No entry that it returns has an intent.</summary>
internal sealed class KeyReader(Registers registers, Outcomes outcomes)
{
    public KeyReader(Registers registers)
        : this(registers, new Outcomes(registers))
    {
    }

    /// <param name="own">The intent of the transaction that reads; null = the reader has none.</param>
    public async Task<Entry?> GetAsync(Key key, Intent? own = null)
    {
        var entry = await registers.ReadAsync(key);
        return entry?.Intent is { } intent ? await ReadAgainAsync(key, await outcomes.LearnAsync(intent, own)) : entry;
    }

    public Task<Entry?[]> GetAllAsync(IEnumerable<Key> keys) => Fork.WhenAll(keys.Select(key => GetAsync(key)));

    /// <summary>
    /// Reads a key again once the outcome of its intent is known, and applies that outcome. If the key has another
    /// intent by now, it returns the value under that intent. That is linearizable, since the intent was written during
    /// this request, and the value was current then.
    /// </summary>
    /// <param name="willAmend">The caller will probably remove the intent itself.</param>
    public async Task<Entry?> ReadAgainAsync(Key key, Outcome outcome, bool willAmend = false)
    {
        if (await registers.ReadAsync(key) is not { } entry)
            return null;
        // Remove an aborted intent in the background; if that fails, the next read tries again. A committed intent is
        // left to its coordinator, or to the owners of its slot.
        if (!willAmend && outcome.Commit is null && outcome.Decides(entry))
            _ = Registers.ForCleanup(registers.Host).TrySettleAsync(key, outcome);
        return outcome.Settle(entry).WithoutIntent();
    }
}
