using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Replica.Journaling;

/// <summary>The reasons in the state for which the <see cref="Journal"/> refuses an entry.</summary>
/// <param name="maxUnflushed">The bytes at which the state is full.</param>
internal sealed class JournalAdmission(IEntryState state, long maxUnflushed)
{
    public bool IsFlushFailing { get; set; }

    /// <summary>Why no write may even wait; null while the state has room, or can be expected to make some.</summary>
    public string? Blockage => IsFlushFailing && state.IsFull
        ? $"the state is full: {maxUnflushed} bytes are waiting to be flushed to {state.Table.Place}"
        : null;

    /// <param name="hasReplayed">Whether a reopened log may have replayed refused writes in this run.</param>
    /// <returns>Null if the entry may be journaled.</returns>
    public string? Refusal(Entry entry, bool hasReplayed) =>
        Blockage ?? (entry.IsPurge && hasReplayed ? PurgeIsStale(entry) : null);

    /// <summary>A replay may have applied a refused write just after the replica decided to purge its key.</summary>
    private string? PurgeIsStale(Entry entry)
    {
        try
        {
            return state.TryFind(entry.Key, entry.Version, out var held) && held?.Version > entry.Version
                ? $"'{entry.Key}' was written while the journal was being reopened"
                : null;
        }
        catch (EntryTableException e)
        {
            return e.Message;
        }
    }
}
