using Microsoft.Extensions.Caching.Distributed;

namespace Akka.Kv.Extensions.Caching;

/// <summary>How long an entry lives. Times are Unix milliseconds by the clock of its writer.</summary>
/// <param name="Window">The sliding expiration; 0 for none.</param>
/// <param name="Limit">The absolute expiration, or <see cref="Never"/>.</param>
/// <param name="KeptUntil">The store keeps the entry at least until then: its ttl starts after this is set.</param>
internal readonly record struct Lifetime(long Window, long Limit, long KeptUntil)
{
    public const long Never = long.MaxValue;

    private const long LongestSpan = long.MaxValue / TimeSpan.TicksPerMillisecond;

    /// <summary>Keeps the renewals of a busy entry with a short window from starving its writers.</summary>
    private const long MinSlack = 250;

    public bool HasLimit => Limit != Never;

    public bool CanSlide => Window > 0 && KeptUntil < Limit;

    /// <exception cref="ArgumentOutOfRangeException">The absolute expiration has passed.</exception>
    public static Lifetime Of(DistributedCacheEntryOptions options, long now)
    {
        var limit = options.AbsoluteExpiration?.ToUnixTimeMilliseconds() ?? Never;
        if (limit <= now)
        {
            throw new ArgumentOutOfRangeException(
                nameof(options), options.AbsoluteExpiration, "The absolute expiration must be in the future.");
        }

        if (options.AbsoluteExpirationRelativeToNow is { } relative)
            limit = Math.Min(limit, now + RoundUp(relative));
        return new Lifetime(options.SlidingExpiration is { } window ? RoundUp(window) : 0, limit, 0).RenewedAt(now);
    }

    public bool IsOver(long now) => now >= Limit;

    /// <summary>Whether the store would drop the entry before the window of an access at this time ends.</summary>
    public bool NeedsRenewal(long now) => Window > 0 && KeptUntil < Math.Min(Limit, now + Window);

    /// <summary>Adds slack to the window, so that the accesses within the slack need no write.</summary>
    public Lifetime RenewedAt(long now) => this with
    {
        KeptUntil = Window > 0 ? Math.Min(Limit, now + Window + Math.Max(Window / 10, MinSlack)) : Limit,
    };

    public TimeSpan? TtlAt(long now) =>
        KeptUntil == Never ? null : TimeSpan.FromMilliseconds(Math.Clamp(KeptUntil - now, 1, LongestSpan));

    private static long RoundUp(TimeSpan span) => ((span.Ticks - 1) / TimeSpan.TicksPerMillisecond) + 1;
}
