namespace Akka.Kv.Client.Batches;

/// <summary>Tells a node, in ring time, when the client gives up on a batch. It starts nothing later.</summary>
internal static class BatchExpiry
{
    /// <summary><c>akka-kv import</c> relies on this bound when it waits for unconfirmed puts.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(1);

    /// <returns>Unix milliseconds.</returns>
    public static long For(Node node, TimeSpan timeout, TimeProvider time) =>
        (time.GetUtcNow() + LifeOf(timeout)).ToUnixTimeMilliseconds() + node.ClockOffset;

    /// <param name="expiry">Unix milliseconds, by the node's clock.</param>
    public static TimeSpan TimeUntil(long expiry, Node node, TimeProvider time) =>
        TimeSpan.FromMilliseconds(expiry - node.ClockOffset - time.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>Whether a batch had expired before it left, because the node's time was misjudged.</summary>
    /// <param name="assumedOffset">The <see cref="Node.ClockOffset"/> with which it was sent.</param>
    public static bool WasMisdated(Node node, long assumedOffset, TimeSpan timeout) =>
        node.ClockOffset - assumedOffset > LifeOf(timeout).TotalMilliseconds;

    public static void ReadClock(Answer answer, TimeProvider time) =>
        SetClock(answer.Node, answer.Header("Kv-Time"), time);

    public static void SetClock(Node node, string? header, TimeProvider time)
    {
        if (long.TryParse(header, CultureInfo.InvariantCulture, out var told))
            node.ClockOffset = told - time.GetUtcNow().ToUnixTimeMilliseconds();
    }

    public static TimeSpan LifeOf(TimeSpan timeout) => timeout < Longest ? timeout : Longest;
}
