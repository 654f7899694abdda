namespace KvNode.Coordination;

/// <param name="MaxInFlight">Questions that may be open at one peer; more fail at once.</param>
/// <param name="TimeoutsToOpen">So many slow questions in a row, without an answer
/// between them, open the breaker.</param>
/// <param name="SuspectAfter">A peer that keeps a read waiting for longer, and for longer than is usual there, is asked
/// after others.</param>
/// <param name="ForgetAfter">When so long no read was answered, what is known of the peer's latency is void.</param>
public sealed record HealthSettings(
    int MaxInFlight, int TimeoutsToOpen, TimeSpan SuspectAfter, TimeSpan ForgetAfter)
{
    /// <summary>Bytes of values that may be on their way to one peer; a single value may have more.</summary>
    public long MaxBytesInFlight { get; init; } = 256 << 20;
}
