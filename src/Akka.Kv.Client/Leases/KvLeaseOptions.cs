namespace Akka.Kv.Client;

/// <summary>How long a lease lasts, and how it is kept.</summary>
public sealed class KvLeaseOptions
{
    /// <summary>How long the lease outlives its last renewal: the wait after a holder dies. 15 s by default.</summary>
    public TimeSpan Duration { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>The time from one renewal to the next. By default a quarter of the duration.</summary>
    public TimeSpan? RenewInterval { get; init; }

    /// <summary>
    /// How long before the lease could expire <see cref="KvLease.Lost"/> is cancelled. It has to cover the time that
    /// the holder needs to stop, and any forward step of the ring's clock. By default a fifth of the duration.
    /// </summary>
    public TimeSpan? SafetyMargin { get; init; }

    /// <summary>A name for the holder, stored in the key for people to read. By default, machine and process.</summary>
    /// <remarks>It grants nothing: two contenders with one name still exclude each other.</remarks>
    public string? Owner { get; init; }

    internal string OwnerName => Owner ?? $"{Environment.MachineName}:{Environment.ProcessId}";

    internal TimeSpan Interval => RenewInterval ?? Duration / 4;

    /// <summary>How long after the start of a successful write the holder may act.</summary>
    internal TimeSpan Validity => Duration - Margin;

    internal TimeSpan Margin => SafetyMargin ?? Duration / 5;

    internal KvLeaseOptions Checked()
    {
        if (Duration < TimeSpan.FromSeconds(1) || Duration > TimeSpan.FromDays(1))
            throw new ArgumentException($"A lease's duration is {Duration}, but must be between a second and a day.");
        if (SafetyMargin < TimeSpan.Zero || Interval <= TimeSpan.Zero || Interval >= Validity)
        {
            throw new ArgumentException(
                $"A lease's renew interval ({Interval}) and safety margin ({Duration - Validity}) must be positive, "
                + $"and together shorter than its duration ({Duration}).");
        }

        return this;
    }
}
