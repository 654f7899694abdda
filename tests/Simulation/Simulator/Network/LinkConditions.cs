namespace Simulator;

/// <summary>
/// How one direction between two nodes behaves. A connection delivers in order whatever the delays are; loss,
/// duplication and reordering befall messages between actors, never those of the system itself.
/// </summary>
internal sealed record LinkConditions
{
    /// <summary>Delay from the least to the most; drawn evenly in between.</summary>
    public (TimeSpan Least, TimeSpan Most) Delay { get; init; } =
        (TimeSpan.FromMicroseconds(100), TimeSpan.FromMicroseconds(500));

    /// <summary>0 for no limit.</summary>
    public long BytesPerSecond { get; init; }

    /// <summary>
    /// A message between actors that would wait for longer than this until it is sent is dropped; null: all wait.
    /// </summary>
    public TimeSpan? Queue { get; init; }

    /// <summary>Probability that a message never arrives.</summary>
    public double Loss { get; init; }

    /// <summary>A message of more bytes never arrives; null: no limit.</summary>
    public int? LosesAbove { get; init; }

    /// <summary>
    /// A frame of more bytes holds up its connection, as in TCP on a path that drops large packets; null: no limit.
    /// <see cref="SimulatedLink.Unblock"/> sends it again.
    /// </summary>
    public int? StallsAbove { get; init; }

    /// <summary>Probability that a message arrives twice.</summary>
    public double Duplication { get; init; }

    /// <summary>Probability that a message is held back, so that later ones overtake it.</summary>
    public double Reordering { get; init; }

    /// <summary>The messages that may be lost, doubled or held back; null: all.</summary>
    public Func<RemoteMessage, bool>? Only { get; init; }

    /// <summary>How long a message is held back at most, and how late a second copy is.</summary>
    public TimeSpan ReorderingDelay { get; init; } = TimeSpan.FromMilliseconds(20);
}
