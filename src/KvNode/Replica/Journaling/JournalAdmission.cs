using Akka.Event;
using KvNode.Logging;
using KvNode.Storage.State;

namespace KvNode.Replica.Journaling;

/// <summary>The reasons in the state for which the <see cref="Journal"/> refuses an entry.</summary>
/// <param name="maxUnflushed">The bytes at which the state is full.</param>
internal sealed class JournalAdmission(
    IEntryState state, long maxUnflushed, JournalProgress progress, ILoggingAdapter log)
{
    private readonly WriteOrder _order = new();

    public bool IsFlushFailing { get; set; }

    /// <summary>Why no write may even wait; null while the state has room, or can be expected to make some.</summary>
    public string? Blockage => IsFlushFailing && state.IsFull
        ? $"the state is full: {maxUnflushed} bytes are waiting to be flushed to {state.Table.Place}"
        : null;

    /// <summary>Must be the last check, since it counts an admitted write as journaled.</summary>
    /// <returns>Why the write is refused; null if it is admitted.</returns>
    public string? Admit(JournalWrite write)
    {
        if (Blockage is { } reason)
        {
            RarePaths.Note(RarePath.StateFull);
            return reason;
        }

        // The replay may have stored a refused entry that is newer, and that the lookup has missed.
        if (write.Recoveries < progress.Recoveries)
            return "the journal was reopened while the replica looked the key up";
        if (_order.TryAppend(write, out var newer))
            return null;
        log.Error(ReplicaEvents.WriteOutOfOrder, write.Entry.Version, write.Entry.Key.Partition, newer);
        return $"the version {write.Entry.Version} would have replaced the newer version {newer}";
    }

    /// <summary>An admitted write is refused or dropped after all.</summary>
    public void Withdraw(JournalWrite write) => _order.Forget(write.Entry.Key);
}
