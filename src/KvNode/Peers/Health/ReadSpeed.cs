using KvNode.Coordination;

namespace KvNode.Peers.Health;

/// <summary>
/// How fast a peer answers reads. A running latency alone would tell of a peer that has just stopped or become slow
/// only after many answers, or never: so the oldest question that a read waits for counts, too. That may be a
/// write-back: a peer with a slow disk reads as fast as ever, but lacks what was written last. Changed under the peer's
/// lock, read from all threads.
/// </summary>
/// <param name="latencies">Of the answers so far.</param>
internal sealed class ReadSpeed(LatencyEstimate latencies, HealthSettings settings, TimeProvider time)
{
    /// <summary>Percentiles are worked out again after so many answers.</summary>
    private const int PercentilesEvery = 16;

    /// <summary>Among many reads one is always late: it must be so many times later than 19 of 20 are.</summary>
    private const int Unusual = 3;

    private const long None = long.MinValue;

    private int _untilPercentiles;
    private long _answeredAt = time.GetTimestamp();
    private long _median;
    private long _percentile95;
    private long _oldest = None;

    /// <summary>Half of the reads are answered faster; zero when nothing is known.</summary>
    public TimeSpan Median => TimeSpan.FromTicks(Volatile.Read(ref _median));

    /// <summary>19 of 20 reads are answered faster; zero when nothing is known.</summary>
    public TimeSpan Percentile95 => TimeSpan.FromTicks(Volatile.Read(ref _percentile95));

    /// <summary>
    /// What a read that is asked now has to expect: the median, or, when the peer seems to be stuck, as long as its
    /// oldest question of a read has been waiting.
    /// </summary>
    public TimeSpan Expected
    {
        get
        {
            var oldest = Volatile.Read(ref _oldest);
            if (oldest == None)
                return Median;
            var waiting = time.GetElapsedTime(oldest);
            return waiting > settings.SuspectAfter && waiting > Unusual * Percentile95 ? waiting : Median;
        }
    }

    /// <param name="oldest">Of the questions that reads wait for; null = there is none.</param>
    public void Wait(OpenQuestion? oldest) => Volatile.Write(ref _oldest, oldest?.StartedAt ?? None);

    public void Add(TimeSpan latency)
    {
        latencies.Add(latency);
        _answeredAt = time.GetTimestamp();
        if (_untilPercentiles-- <= 0)
            Publish();
    }

    /// <summary>
    /// Lets old answers count less, to be called at a steady pace. A peer that nobody reads from because it was slow
    /// becomes unknown after a while, and so is tried again.
    /// </summary>
    public void Fade()
    {
        if (time.GetElapsedTime(_answeredAt) < settings.ForgetAfter)
            latencies.Fade();
        else
            latencies.Forget();
        Publish();
    }

    /// <summary>The peer has started anew.</summary>
    public void Forget()
    {
        latencies.Forget();
        Publish();
    }

    private void Publish()
    {
        _untilPercentiles = PercentilesEvery - 1;
        Volatile.Write(ref _median, latencies.Quantile(0.5).Ticks);
        Volatile.Write(ref _percentile95, latencies.Quantile(0.95).Ticks);
    }
}
