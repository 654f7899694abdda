namespace Akka.Kv.Client.Batches;

/// <summary>
/// Asks for ring time with an empty batch, which touches no key and so needs no grant. The answer also dates the
/// batches for all nodes that have not told their time yet.
/// </summary>
internal static class TimeInquiry
{
    /// <returns>Null if the node's release does not tell.</returns>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public static async Task<ToldTime?> AskAsync(Ring ring)
    {
        var request = new Request(HttpMethod.Post, "/v0/batch") { Body = BatchFormat.Write([]), IsJson = true };
        var call = new Call(ring, ring.NewDeadline(), key: null, CancellationToken.None);
        Failure? last = null;
        while (await call.AttemptAsync(_ => request, Read).ConfigureAwait(false) is var (node, (time, failure)))
        {
            if (failure is null)
                return time;
            if (failure.Kind == FailureKind.Refused)
                throw failure.AsRefusal();
            last = failure;
            call.Failed(node, failure);
        }

        throw call.Unavailable(last);

        ToldTime? Read(Answer answer)
        {
            BatchExpiry.ReadClock(answer, ring.Clock.Provider);
            // This node's time may be wrong. A deadline that is too early costs only a retry.
            foreach (var other in ring.Pool.Nodes.Where(other => other.ClockOffset == 0))
                other.ClockOffset = Math.Min(0, answer.Node.ClockOffset);
            // A node without the second header has only one ring time, by which its versions go too.
            return TimeIn(answer, "Kv-Time") is { } now ? new(now, TimeIn(answer, "Kv-Held-Time") ?? now) : null;
        }
    }

    private static DateTimeOffset? TimeIn(Answer answer, string header) =>
        long.TryParse(answer.Header(header), NumberStyles.None, CultureInfo.InvariantCulture, out var time)
            ? Expiry.FromUnixMilliseconds(time)
            : null;
}

/// <summary>A node's answer to a <see cref="TimeInquiry"/>.</summary>
/// <param name="Now">The time by which expiry and deadlines are judged.</param>
/// <param name="Held">The time that versions go by. It ignores a jump of the clocks until the jump has lasted.</param>
internal sealed record ToldTime(DateTimeOffset Now, DateTimeOffset Held)
{
    /// <summary>Half the default of <c>kv.clock.max-drift</c>, above which a jump is held.</summary>
    private static readonly TimeSpan LeastJump = TimeSpan.FromSeconds(30);

    /// <summary>Whether <see cref="Now"/> includes a jump of the clocks that may still be undone.</summary>
    public bool IsJumpHeld => Now - Held > LeastJump;
}
