using KvNode.Requests.Reads;

namespace KvNode.Requests;

/// <summary>
/// A node's budget for the optional requests of reads: hedges and background comparisons. Without it, every read on an
/// overloaded node would hedge and add to the load. Each required request earns a fraction of an extra one, a few a
/// second are free, and some can be saved up (as in the retry budget of Twitter's Finagle). Hedges may spend the whole
/// budget; comparisons leave half of it for hedges. Safe to use from all threads.
/// </summary>
public sealed class ExtraAsks
{
    /// <summary>The most requests that can be saved up; the budget starts full.</summary>
    public const int Most = 100;

    /// <summary>Without them, a node with few requests would never hedge.</summary>
    public const int FreePerSecond = 10;

    /// <summary>In bytes. A read of a larger value earns less, in inverse proportion to its size.</summary>
    private const int FullyEarning = 128 << 10;

    /// <summary>One request, in the unit of <see cref="_saved"/>.</summary>
    private const long One = 1_000_000;

    /// <summary>
    /// 2^32 divided by the golden ratio: its multiples modulo 2^32 are spread evenly, and follow no rhythm that a
    /// client's requests may have.
    /// </summary>
    private const uint Stride = 2_654_435_769;

    private readonly ReadSettings _settings;
    private readonly TimeProvider _time;
    private readonly AsksPerSecond _compared;
    private readonly long _share;
    private long _saved = Most * One;
    private long _countedAt;
    private uint _reads;
    private long _hedges;
    private long _comparisons;
    private long _writeBacks;

    public ExtraAsks(ReadSettings settings, TimeProvider time)
    {
        _settings = settings;
        _time = time;
        _compared = new AsksPerSecond(settings.CompareRate, time);
        _share = (long)(settings.Budget * One);
        _countedAt = time.GetTimestamp();
    }

    /// <summary>Replicas that were asked because another one was slow.</summary>
    public long Hedges => Interlocked.Read(ref _hedges);

    /// <summary>Replicas that were asked after the client had its answer.</summary>
    public long Comparisons => Interlocked.Read(ref _comparisons);

    /// <summary>Replicas repaired by reads. Write-backs need no budget: a read has to wait for most of them.</summary>
    public long WriteBacks => Interlocked.Read(ref _writeBacks);

    /// <summary>Credits the budget for the replicas that a read has to ask.</summary>
    public void Earn(int needed) => Save(needed * _share);

    /// <summary>
    /// Takes back part of what a read of a large value has earned. The hedges of such reads send the value over the
    /// network, which costs several times the read, and on busy cores that makes yet more reads late.
    /// </summary>
    /// <param name="size">Of the value, in bytes.</param>
    internal void Discount(int needed, int size)
    {
        if (size > FullyEarning)
            Interlocked.Add(ref _saved, -(needed * _share * (size - FullyEarning) / size));
    }

    /// <summary>Pays for one hedge; false when the budget is used up.</summary>
    public bool TryHedge()
    {
        if (!TrySpend(1, leaving: 0))
            return false;
        Interlocked.Increment(ref _hedges);
        return true;
    }

    /// <summary>A write-back needs no budget, and neither does its hedge. False only if hedges are off.</summary>
    internal bool TryHedgeWriteBack()
    {
        if (_share > 0)
            Interlocked.Increment(ref _hedges);
        return _share > 0;
    }

    /// <summary>Pays for comparing the replicas that an answered read did not ask; false = skip that.</summary>
    /// <param name="replicas">How many there are.</param>
    /// <param name="ownMedian">The median latency of reads from this node's own replicas.</param>
    public bool TryCompare(int replicas, TimeSpan ownMedian)
    {
        if (_settings.CompareShare == 0 || ownMedian > _settings.BusyAfter || !TrySample())
            return false;
        if (!_compared.TryAsk(replicas) || !TrySpend(replicas, leaving: Most / 2))
            return false;
        Interlocked.Add(ref _comparisons, replicas);
        return true;
    }

    /// <summary>Counts a write-back that a replica has journaled.</summary>
    public void CountWriteBack() => Interlocked.Increment(ref _writeBacks);

    private bool TrySample() =>
        unchecked(Interlocked.Increment(ref _reads) * Stride) < _settings.CompareShare * uint.MaxValue;

    private bool TrySpend(int asks, int leaving)
    {
        if (_share == 0)
            return false;
        var now = _time.GetTimestamp();
        var passed = _time.GetElapsedTime(Interlocked.Exchange(ref _countedAt, now), now);
        Save((long)(Math.Min(passed.TotalSeconds, Most) * FreePerSecond * One));
        if (Interlocked.Add(ref _saved, -asks * One) >= leaving * One)
            return true;
        Interlocked.Add(ref _saved, asks * One);
        return false;
    }

    /// <summary>Concurrent calls may overfill the budget slightly, which is harmless.</summary>
    private void Save(long amount)
    {
        var room = Most * One - Interlocked.Read(ref _saved);
        if (room > 0)
            Interlocked.Add(ref _saved, Math.Min(room, amount));
    }
}
