namespace KvNode.Transactions.Rules;

/// <summary>
/// How a transaction has ended. Apply it only to entries that were read after the outcome was known. A slot forgets a
/// commit once all its keys are settled, so an intent that was read earlier could be mistaken for aborted.
/// </summary>
/// <param name="Commit">Null = it is aborted, or settled everywhere.</param>
internal sealed record Outcome(ushort Slot, Version Id, Commit? Commit)
{
    public static Outcome Aborted(Intent intent) => new(intent.Slot, intent.Id, Commit: null);

    /// <param name="held">The commit in the intent's slot, if any. The slot's tag must differ from the intent's id by
    /// now.</param>
    public static Outcome Of(Intent intent, Commit? held) =>
        new(intent.Slot, intent.Id, held?.Id == intent.Id ? held : null);

    public bool Decides(Entry? entry) => entry?.Intent is { } intent && intent.Slot == Slot && intent.Id == Id;

    /// <summary>
    /// If the entry has this transaction's intent, returns the committed entry in its place. If nothing was committed
    /// for the key, it only removes the intent.
    /// </summary>
    public Entry Settle(Entry entry)
    {
        if (!Decides(entry))
            return entry;
        if (Commit?.Entries.GetValueOrDefault(entry.Key) is not { } written)
            return entry.WithoutIntent();
        return entry.Version > written.Version ? written.Lift(entry.Version) : written;
    }
}
