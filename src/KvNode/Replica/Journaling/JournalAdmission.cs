using KvNode.Storage.State;

namespace KvNode.Replica.Journaling;

/// <summary>The reasons in the state for which the <see cref="Journal"/> refuses an entry.</summary>
/// <param name="maxUnflushed">The bytes at which the state is full.</param>
internal sealed class JournalAdmission(IEntryState state, long maxUnflushed, JournalProgress progress)
{
    public bool IsFlushFailing { get; set; }

    /// <summary>Why no write may even wait; null while the state has room, or can be expected to make some.</summary>
    public string? Blockage => IsFlushFailing && state.IsFull
        ? $"the state is full: {maxUnflushed} bytes are waiting to be flushed to {state.Table.Place}"
        : null;

    /// <returns>Null if the entry may be journaled.</returns>
    public string? Refusal(JournalWrite write) =>
        Blockage ?? (IsOutdated(write) ? "the journal was reopened while the replica looked the key up" : null);

    /// <summary>The replay may have stored a refused entry that is newer, and that the lookup has missed.</summary>
    private bool IsOutdated(JournalWrite write) => write.Recoveries < progress.Recoveries;
}
