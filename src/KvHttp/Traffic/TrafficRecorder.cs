using KvMessages.Admin;
using KvMessages.Sampling;

namespace KvHttp.Traffic;

/// <summary>
/// Counts client requests as they complete, and keeps samples of the last minutes. Needs no timer: the first call after
/// an interval has ended closes it. Counting takes a few atomic additions.
/// </summary>
public sealed class TrafficRecorder : ITraffic
{
    private const int Samples = 120;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private static readonly int OutcomeCount = Enum.GetValues<Outcome>().Length;

    private readonly TimeProvider _time;
    private readonly long _interval;
    private readonly long[] _answered = new long[Enum.GetValues<Operation>().Length * OutcomeCount];
    private readonly long[] _latencies = new long[LatencyScale.Buckets];
    private readonly Lock _closing = new();
    private readonly Queue<TrafficSample> _samples = new(Samples);
    private TrafficTotals _closed = TrafficTotals.None;
    private long _began;
    private long _denied;
    private int _inFlight;

    public TrafficRecorder(TimeProvider time)
    {
        _time = time;
        _interval = (long)(Interval.TotalSeconds * time.TimestampFrequency);
        _began = time.GetTimestamp();
    }

    public int InFlight => Volatile.Read(ref _inFlight);

    /// <summary>Counts by key and client, but only while somebody asks.</summary>
    internal LoadTap Load { get; } = new();

    internal SlowLog Slow { get; } = new();

    public TrafficReport Report()
    {
        CloseIntervals(_time.GetTimestamp());
        lock (_closing)
            return new TrafficReport([.. Counts()], InFlight, [.. _samples]);
    }

    public RequestTally? Tally(TimeSpan slow)
    {
        var tally = default(RequestTally);
        var limit = LatencyScale.BucketOf(slow);
        for (var bucket = 0; bucket < _latencies.Length; bucket++)
        {
            var count = Interlocked.Read(ref _latencies[bucket]);
            tally = new RequestTally(tally.Requests + count, tally.Slow + (bucket > limit ? count : 0));
        }

        return tally;
    }

    internal void Begin() => Interlocked.Increment(ref _inFlight);

    /// <param name="outcome">Null for a client error, which is not counted.</param>
    /// <param name="now">A timestamp of the time provider.</param>
    internal void End(Operation operation, Outcome? outcome, TimeSpan took, long now)
    {
        Interlocked.Decrement(ref _inFlight);
        if (outcome is not { } known)
            return;
        CloseIntervals(now);
        Interlocked.Increment(ref _answered[(int)operation * OutcomeCount + (int)known]);
        if (known != Outcome.Refused)
            Interlocked.Increment(ref _latencies[LatencyScale.BucketOf(took)]);
    }

    /// <summary>
    /// Counts a request that has failed an access check. Only the samples have it, since the outcomes of operations
    /// tell how the store is doing.
    /// </summary>
    internal void Deny(long now)
    {
        CloseIntervals(now);
        Interlocked.Increment(ref _denied);
    }

    /// <summary>All new counts belong to the first interval that ended; later ones had no requests.</summary>
    private void CloseIntervals(long now)
    {
        if (now - Volatile.Read(ref _began) < _interval)
            return;
        lock (_closing)
        {
            var ended = (now - _began) / _interval;
            if (ended <= 0)
                return;
            var totals = Totals();
            var began = _time.GetUtcNow() - _time.GetElapsedTime(_began, now);
            for (var i = 0L; i < ended; i++)
            {
                // After a long idle time, keep only the most recent intervals.
                if (ended - i <= Samples)
                    Keep(totals.Since(_closed, began + i * Interval, Interval));
                _closed = totals;
            }

            Volatile.Write(ref _began, _began + ended * _interval);
        }
    }

    private void Keep(TrafficSample sample)
    {
        if (_samples.Count == Samples)
            _samples.Dequeue();
        _samples.Enqueue(sample);
    }

    private TrafficTotals Totals()
    {
        var counts = Counts().ToList();
        var denied = Interlocked.Read(ref _denied);
        return new TrafficTotals(
            denied + counts.Sum(one => one.Count),
            denied + counts.Where(one => one.Outcome != NameOf(Outcome.Ok)).Sum(one => one.Count),
            LatencyHistogram.CopyOf(_latencies));
    }

    /// <summary>One count per operation and outcome, including zeros.</summary>
    private IEnumerable<OperationCount> Counts() =>
        from operation in Enum.GetValues<Operation>()
        from outcome in Enum.GetValues<Outcome>()
        select new OperationCount(
            NameOf(operation),
            NameOf(outcome),
            Interlocked.Read(ref _answered[(int)operation * OutcomeCount + (int)outcome]));

    private static string NameOf<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();

    /// <summary>Cumulative counts at one point in time.</summary>
    /// <param name="Latencies">Excludes refused requests.</param>
    private sealed record TrafficTotals(long Requests, long Errors, LatencyHistogram Latencies)
    {
        public static readonly TrafficTotals None = new(0, 0, LatencyHistogram.Empty);

        /// <summary>The difference from earlier totals, as a sample.</summary>
        public TrafficSample Since(TrafficTotals earlier, DateTimeOffset began, TimeSpan length)
        {
            var latencies = Latencies.Since(earlier.Latencies);
            return new TrafficSample(
                began.ToUnixTimeMilliseconds(),
                (int)length.TotalSeconds,
                (int)(Requests - earlier.Requests),
                (int)(Errors - earlier.Errors),
                latencies.Quantile(0.5)?.TotalMilliseconds,
                latencies.Quantile(0.99)?.TotalMilliseconds);
        }
    }
}
