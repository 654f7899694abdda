namespace Akka.Kv.Extensions.Caching;

/// <summary>How the ring's clock stood to the application's at a renewal. Times are Unix milliseconds.</summary>
/// <remarks>
/// A renewal that sends no value leaves the record's <see cref="Lifetime.KeptUntil"/> behind. Only the entry's expiry
/// then tells how long it is kept, and that is by the ring's clock, which need not agree with the application's.
/// </remarks>
/// <param name="Lead">Of the ring's clock. It includes the request's way, so entries seem to end early.</param>
/// <param name="At">When it was measured, by the application's clock.</param>
internal sealed record StoreClock(long Lead, long At)
{
    /// <summary>
    /// The lifetime with what the entry's expiry adds to it. A measurement holds for one window: one that a clock's
    /// jump has spoilt could otherwise prevent the very renewals that would correct it.
    /// </summary>
    public Lifetime Update(Lifetime stored, DateTimeOffset? expiresAt, long now) =>
        expiresAt is { } end && now >= At && now - At <= stored.Window
            ? stored with { KeptUntil = Math.Max(stored.KeptUntil, end.ToUnixTimeMilliseconds() - Lead) }
            : stored;
}
