using KvMessages;

namespace KvNode.Transactions.Rules;

/// <summary>
/// How a transaction has ended. Apply it only to entries that were read after it was known: a slot forgets a commit
/// once that is settled, so an earlier entry would be taken for aborted.
/// </summary>
/// <param name="Commit">Null = it is aborted, or settled everywhere.</param>
internal sealed record Outcome(ushort Slot, Version Id, Commit? Commit)
{
    public static Outcome Aborted(Intent intent) => new(intent.Slot, intent.Id, Commit: null);

    /// <param name="held">What the intent's slot holds, now that it is no longer open under the intent's id.</param>
    public static Outcome Of(Intent intent, Commit? held) =>
        new(intent.Slot, intent.Id, held?.Id == intent.Id ? held : null);

    public bool Decides(Entry? entry) => entry?.Intent is { } intent && intent.Slot == Slot && intent.Id == Id;

    /// <summary>Turns this transaction's intent into the commit's entry, or else into its former self.</summary>
    public Entry Settle(Entry entry)
    {
        if (!Decides(entry))
            return entry;
        if (Commit?.Entries.GetValueOrDefault(entry.Key) is not { } written)
            return entry.WithoutIntent();
        return entry.Version > written.Version ? written.Lift(entry.Version) : written;
    }

    /// <summary>Afterwards no quorum finds the intent on these keys.</summary>
    public Task SettleAsync(Registers registers, IEnumerable<Key> keys) =>
        Fork.WhenAll(keys.Select(key => registers.SettleAsync(key, this)));
}
