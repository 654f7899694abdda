namespace KvNode.Repair;

/// <summary>What this node's repairs and moves are doing, and have done since its start. Thread-safe.</summary>
internal sealed class RepairStatus
{
    private volatile TransferProgress? _transfer;
    private volatile IReadOnlyList<RingMember> _unheard = [];
    private ulong _movedFor;
    private long _changedAt;
    private long _copied;
    private long _bytes;
    private long _purged;
    private long _backlog;
    private long _unsettled;

    /// <summary>The node's part in a move or a refill; null = it has none.</summary>
    public TransferProgress? Transfer { get => _transfer; set => _transfer = value; }

    /// <summary>The members that may yet tell this node of a loss of its data (<see cref="FirstContact"/>).</summary>
    public IReadOnlyList<RingMember> Unheard { get => _unheard; set => _unheard = value; }

    /// <summary>The version of the ring with which the node has finished a stage of a move.</summary>
    public ulong MovedFor { get => Volatile.Read(ref _movedFor); set => Volatile.Write(ref _movedFor, value); }

    /// <summary>When the replicas last changed in this run, in Unix milliseconds; 0 = they have not.</summary>
    public long ChangedAt { get => Volatile.Read(ref _changedAt); set => Volatile.Write(ref _changedAt, value); }

    /// <summary>The era that the mover has seen last. Only the mover uses it, across its restarts.</summary>
    public long? Era { get; set; }

    /// <summary>Entries that this node has had copied to a replica.</summary>
    public long Copied => Volatile.Read(ref _copied);

    /// <summary>The size of their keys and values.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Rows that it has had removed: old tombstones, deleted values, and the rows of a cleanup.</summary>
    public long Purged => Volatile.Read(ref _purged);

    /// <summary>This node's tombstones that are past their grace, at the collector's last look.</summary>
    public long TombstoneBacklog { get => Volatile.Read(ref _backlog); set => Volatile.Write(ref _backlog, value); }

    /// <summary>At least so many of them wait for repairs with all members, and not just for the collector.</summary>
    public long UnsettledTombstones
    {
        get => Volatile.Read(ref _unsettled);
        set => Volatile.Write(ref _unsettled, value);
    }

    public void CountCopied(long entries, long bytes)
    {
        Interlocked.Add(ref _copied, entries);
        Interlocked.Add(ref _bytes, bytes);
    }

    public void CountPurged(long rows) => Interlocked.Add(ref _purged, rows);
}
