using KvMessages;

namespace KvNode.Transactions.Rules;

/// <summary>Reads keys past their intents. No entry that it returns has one.</summary>
internal sealed class KeyReader(Registers registers, Outcomes outcomes)
{
    public KeyReader(Registers registers)
        : this(registers, new Outcomes(registers))
    {
    }

    /// <param name="own">The intent of the request; null = it has none.</param>
    public async Task<Entry?> GetAsync(Key key, Intent? own = null)
    {
        var entry = await registers.ReadAsync(key);
        return entry?.Intent is { } intent ? await ReadAgainAsync(key, await outcomes.LearnAsync(intent, own)) : entry;
    }

    public Task<Entry?[]> GetAllAsync(IEnumerable<Key> keys) => Fork.WhenAll(keys.Select(key => GetAsync(key)));

    /// <summary>
    /// Follows a quorum read that has met an intent. Any other intent that it meets now was set during the request, on
    /// the value that was current then.
    /// </summary>
    /// <param name="willAmend">The caller will probably remove the intent itself.</param>
    public async Task<Entry?> ReadAgainAsync(Key key, Outcome outcome, bool willAmend = false)
    {
        if (await registers.ReadAsync(key) is not { } entry)
            return null;
        // A commit has its slot's owners to settle it. If this fails, the next read tries again.
        if (!willAmend && outcome.Commit is null && outcome.Decides(entry))
            _ = Registers.ForCleanup(registers.Host).TrySettleAsync(key, outcome);
        return outcome.Settle(entry).WithoutIntent();
    }
}
