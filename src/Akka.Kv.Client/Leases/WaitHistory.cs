namespace Akka.Kv.Client.Leases;

/// <summary>What a contender has seen while it waits, and whether that entitles it to be next in line.</summary>
/// <remarks>One that stands by for a lasting holder, or soon wins by itself, never is.</remarks>
internal sealed record WaitHistory
{
    /// <summary>How long a contender waits before it gets in line, and how often a waiting one renews that.</summary>
    public static readonly TimeSpan Beat = TimeSpan.FromSeconds(1);

    /// <summary>A contender that asks more rarely is not waiting: the lease would lie idle for it.</summary>
    public static readonly TimeSpan LongestAbsence = TimeSpan.FromSeconds(10);

    /// <summary>How late the next in line may be. It is what a dead one costs the others.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(4);

    /// <summary>The first version that it saw. Versions follow ring time, so the lowest has waited longest.</summary>
    public KvVersion? Since { get; private init; }

    private TimeSpan BeganAt { get; init; }

    private TimeSpan AskedAt { get; init; }

    private TimeSpan Absence { get; init; }

    private byte[] Ahead { get; init; } = [];

    private int PassedOver { get; init; }

    /// <summary>For how long its place is to be kept, counted from its last asking; null if it gets none.</summary>
    public TimeSpan? Entitlement =>
        PassedOver >= 2 && AskedAt - BeganAt >= Beat && Absence <= LongestAbsence ? Absence + Slack : null;

    /// <param name="ahead">The entry of a holder, or of the next in line. Each turn has a value of its own.</param>
    public WaitHistory Saw(KvEntry ahead, TimeSpan now)
    {
        if (Since is null)
            return new() { Since = ahead.Version, BeganAt = now, AskedAt = now, Ahead = ahead.Value };
        return ahead.Value.AsSpan().SequenceEqual(Ahead)
            ? this
            : this with { Ahead = ahead.Value, PassedOver = PassedOver + 1 };
    }

    /// <summary>Behind those who wait already.</summary>
    public WaitHistory Won(KvVersion version) => this with { Since = version };

    public WaitHistory Asked(TimeSpan now) => this with { AskedAt = now, Absence = now - AskedAt };
}
