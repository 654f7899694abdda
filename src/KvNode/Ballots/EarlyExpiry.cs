using System.Globalization;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>Delays a condition that holds only because a value has expired early, as a lease in use may have.</summary>
internal static class EarlyExpiry
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(1);

    /// <param name="condition">It holds for a key without a value.</param>
    /// <param name="dead">The key's newest entry, which is not live; null = it has none.</param>
    /// <returns>Null if the request need not wait.</returns>
    public static Unavailable? Refusal(Condition? condition, Entry? dead, IWriteClock clock)
    {
        if (dead is not { IsTombstone: false, Key.IsHidden: false } || condition?.Holds(dead.Tag) != false)
            return null;
        var left = clock.TimeLeftOf(dead);
        if (left <= TimeSpan.Zero)
            return null;
        var detail = string.Create(
            CultureInfo.InvariantCulture,
            $"the value has expired early because the clocks jumped ahead, and may be a lease that is still in use. "
            + $"Repeat the request in {Math.Ceiling(left.TotalSeconds)} s, or delete the key without a condition");
        return new Unavailable(detail, RetryAfter) { IsEarlyExpiry = true };
    }
}
