using System.Security.Cryptography;

namespace Akka.Kv.Client.Transport.Calls;

/// <summary>Pauses between retries. They double up to a limit, and vary so that clients spread out.</summary>
internal static class Backoff
{
    public static TimeSpan AfterFailures(int count) => Jittered(first: 100, limit: 2000, count);

    /// <summary>Follows <c>Retry-After</c>, which is the same for a whole crowd.</summary>
    public static TimeSpan AfterRefusals(int count) => Jittered(first: 500, limit: 2000, count);

    public static TimeSpan AfterConflicts(int count) => Jittered(first: 4, limit: 250, count);

    public static Task PauseAsync(TimeSpan pause, TimeProvider time, CancellationToken cancellationToken) =>
        pause > TimeSpan.Zero ? Task.Delay(pause, time, cancellationToken) : Task.CompletedTask;

    private static TimeSpan Jittered(int first, int limit, int count)
    {
        var longest = Math.Min(first << Math.Clamp(count - 1, 0, 16), limit);
        return TimeSpan.FromMilliseconds(RandomNumberGenerator.GetInt32(longest / 2, longest + 1));
    }
}
