using KvNode.Lifecycle;

namespace KvNode.Storage.Space;

/// <summary>
/// Sits between the partitions, which must not wait for the disk, and the <see cref="SpaceMonitor"/>, which measures
/// it. Without a monitor it admits everything. Thread-safe.
/// </summary>
internal sealed class SpaceGate(IShortages? shortages = null)
{
    /// <summary>The disk is measured after this many bytes, since fast writers would outrun a timer.</summary>
    private const long MeasureEvery = 1 << 20;

    private static readonly SpaceReading Unmeasured = new(SpaceLevel.Enough, 0, new SpaceThreshold(0));
    private static readonly SpaceReading NothingFree = new(SpaceLevel.Critical, 0, new SpaceThreshold(0));

    private volatile SpaceReading _reading = Unmeasured;
    private volatile bool _isDeleteWanted;
    private long _admitted;
    private long _deletes;

    public IActorRef Monitor { get; set; } = ActorRefs.Nobody;

    public SpaceReading Reading
    {
        get => _reading;
        set => _reading = value;
    }

    /// <summary>In bytes; null if the disk is not measured.</summary>
    public long? Free => _reading is var reading && !ReferenceEquals(reading, Unmeasured) ? reading.Free : null;

    /// <summary>Whether a delete or a promise has arrived since space ran low.</summary>
    public bool IsDeleteWanted
    {
        get => _isDeleteWanted;
        set => _isDeleteWanted = value;
    }

    /// <summary>Tombstones and purges that the state has taken.</summary>
    public long Deletes => Volatile.Read(ref _deletes);

    /// <param name="entry">The entry that the request would journal.</param>
    /// <returns>Null if it may.</returns>
    public string? Refusal(ReplicaRequest request, Entry entry)
    {
        var reading = _reading;
        var size = entry.Value.Length;
        if (!SpaceThreshold.Admits(reading.Level, request))
            return reading.Refusal;
        if (shortages is not null && !SpaceThreshold.Admits(NothingFree.Level, request)
            && shortages.Refuses(Shortage.DiskSpace, entry.Key, isAtLimit: false))
            return NothingFree.Refusal;
        var isFirstDelete = reading.Level != SpaceLevel.Enough && entry.IsTombstone && !_isDeleteWanted;
        if (isFirstDelete)
            _isDeleteWanted = true;
        if (isFirstDelete || Interlocked.Add(ref _admitted, size) % MeasureEvery < size)
            Monitor.Tell(new SpaceMonitor.Measure(), ActorRefs.NoSender);
        return null;
    }

    public void OnStored(Entry entry)
    {
        if (entry is { IsTombstone: true, IsPromise: false })
            Interlocked.Increment(ref _deletes);
    }
}

/// <param name="Free">In bytes, less what the ballast lacks of its size.</param>
internal sealed record SpaceReading(SpaceLevel Level, long Free, SpaceThreshold Threshold)
{
    public string? Refusal { get; } = Level == SpaceLevel.Enough
        ? null
        : $"the disk is nearly full: {Free >> 20} MiB free; refusing new values until {Threshold.ResumeAt >> 20} MiB "
        + "are free (kv.storage.min-free-space). Delete keys or add space";
}
