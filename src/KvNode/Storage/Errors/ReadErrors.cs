using Akka.Event;
using KvNode.Storage.Scrub;
using KvNode.Storage.Trees;

namespace KvNode.Storage.Errors;

/// <summary>
/// Gets every error that a read of the node's table throws, since other replicas would hide it from clients. It counts
/// and logs the error. Damage goes to the <see cref="KnownDamage"/>, which starts a scrub. Any other read is kept until
/// a probe has repeated it with success. Thread-safe.
/// </summary>
internal sealed class ReadErrors(KnownDamage damage, TimeProvider time, ILoggingAdapter log)
{
    /// <summary>One read that still fails is enough for a fault, so a sample will do.</summary>
    private const int MaxKept = 64;

    /// <summary>A broken disk fails thousands of reads a second.</summary>
    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly List<FailedRead> _kept = [];
    private readonly Tally _damaged = new();
    private readonly Tally _failed = new();
    private string? _newFailure;
    private Key? _newKey;
    private Action<DigestIndex>? _indexRead;

    /// <summary>The reads that have met damage since the node's start.</summary>
    public long Damaged => CountOf(_damaged);

    /// <summary>The reads that have failed for any other reason.</summary>
    public long Failed => CountOf(_failed);

    /// <summary>Whether every read that failed without damage has been repeated with success.</summary>
    public bool AreOver
    {
        get
        {
            lock (_lock)
                return _newFailure is null && _kept.Count == 0 && _indexRead is null;
        }
    }

    /// <summary>The reads to repeat, the oldest first.</summary>
    public IReadOnlyList<FailedRead> Kept
    {
        get
        {
            lock (_lock)
                return [.. _kept];
        }
    }

    public static bool IsDamage(Exception error) => error is EntryDamagedException or TableDamagedException;

    public void Report(Exception error, FailedRead read)
    {
        Count(error);
        if (error is EntryDamagedException { Key: { } row })
            damage.MeetRow(row);
        else if (IsDamage(error))
            damage.MeetNear(read.Key);
        else
            Keep(read);
    }

    /// <summary>Reports a failed read of the index, which no scrub reads.</summary>
    /// <param name="repeat">Makes the same read again, and reports it here if it fails again.</param>
    public void ReportOfIndex(Exception error, Action<DigestIndex> repeat)
    {
        Count(error);
        if (IsDamage(error))
        {
            damage.MeetInIndex();
            return;
        }

        lock (_lock)
            _indexRead = repeat;
    }

    /// <summary>The last read of the index that has failed without damage since the last call, or null.</summary>
    public Action<DigestIndex>? TakeIndexRead()
    {
        lock (_lock)
            return Interlocked.Exchange(ref _indexRead, null);
    }

    /// <summary>The read has succeeded, or has turned out to meet damage.</summary>
    public void Forget(FailedRead read)
    {
        lock (_lock)
            _kept.Remove(read);
    }

    /// <summary>Why a read has failed without damage since the last call; null if none has.</summary>
    public string? TakeFailure()
    {
        lock (_lock)
            return Interlocked.Exchange(ref _newFailure, null);
    }

    /// <summary>A key whose lookups have begun to fail without damage since the last call; null if none.</summary>
    public Key? TakeKey()
    {
        lock (_lock)
            return Interlocked.Exchange(ref _newKey, null);
    }

    private long CountOf(Tally tally)
    {
        lock (_lock)
            return tally.Count;
    }

    private void Keep(FailedRead read)
    {
        lock (_lock)
        {
            // The repetition of a kept lookup is no news, or one bad key would count as a broken disk.
            if (_kept.Contains(read))
                return;
            if (read is FailedLookup)
                _newKey = read.Key;
            if (_kept.Count < MaxKept)
                _kept.Add(read);
        }
    }

    private void Count(Exception error)
    {
        var isDamage = IsDamage(error);
        var tally = isDamage ? _damaged : _failed;
        long count;
        lock (_lock)
        {
            _newFailure = isDamage ? _newFailure : error.Message;
            count = ++tally.Count;
            if (tally.LoggedAt is { } at && time.GetElapsedTime(at) < LogInterval)
                return;
            tally.LoggedAt = time.GetTimestamp();
        }

        // A storage class of the user's may throw anything, and its author needs the stack trace.
        if (isDamage)
            log.Error(StorageEvents.ReadMetDamage, count, error.Message);
        else if (error is EntryTableException)
            log.Warning(StorageEvents.ReadFailed, count, error.Message);
        else
            log.Warning(error, StorageEvents.ReadFailed, count, error.Message);
    }

    private sealed class Tally
    {
        public long Count { get; set; }

        public long? LoggedAt { get; set; }
    }
}
