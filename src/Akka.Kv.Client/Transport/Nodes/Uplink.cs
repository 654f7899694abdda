namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// Limits the bytes that are on their way to one node. Uploads share the link, so a burst of them on a slow link would
/// all miss their timeout together, each with an unknown outcome.
/// </summary>
internal sealed class Uplink
{
    /// <summary>Bodies up to this size need no turn: 64 of them are within <see cref="MinBytes"/>.</summary>
    public const int SmallBody = 2 << 10;

    /// <summary>The limit at the start. A link of 1 Mbit/s carries this much in a second.</summary>
    private const long MinBytes = 128 << 10;

    /// <summary>Has a place for each byte.</summary>
    public Lane Lane { get; } = new(MinBytes);

    /// <summary>
    /// A quick upload raises a limit that is in use by its own size, which doubles the limit with each round trip.
    /// That stops at a quarter of the timeout, so the last doubling still leaves half of the timeout to spare. An
    /// upload that takes longer than that half lowers the limit by its size.
    /// </summary>
    /// <param name="size">Of an upload that has ended, and is still in the lane.</param>
    /// <param name="shareOfTimeout">The upload's duration, divided by the time that a node has to answer.</param>
    public void Adapt(int size, bool wasServed, double shareOfTimeout) => Lane.Resize((limit, inFlight) =>
        shareOfTimeout switch
        {
            > 0.5 => Math.Max(MinBytes, Math.Min(limit, inFlight) - size),
            < 0.25 when wasServed && inFlight >= limit => limit + size,
            _ => limit,
        });
}
