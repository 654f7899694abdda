namespace KvHttp.Load;

/// <summary>The bounds of a <see cref="FairWindow"/>. Sizes are in the unit of <see cref="Work.Cost"/>.</summary>
/// <param name="MaxRequests">The limit of <see cref="Work.Requests"/>, which is never exceeded.</param>
/// <param name="FirstSize">The size before any answer.</param>
/// <param name="OverloadWait">See <see cref="HttpSettings.OverloadWait"/>; null = always the largest size.</param>
internal sealed record WindowLimits(int MaxRequests, long FirstSize, long MaxSize, TimeSpan? OverloadWait)
{
    /// <summary>Three coordinators may send so much to a disk of 2 MB/s before the first answer warns them.</summary>
    private const long FirstWrites = 1 << 20;

    /// <summary>Keeps a fast journal busy; more would only wait in the replicas' memory.</summary>
    private const long MaxWrites = 32 << 20;

    private const long MaxReads = 256 << 20;

    /// <summary>The bytes a second that a burst may expect of a ring whose answers come too late to tell.</summary>
    private const long AssumedRate = 24 << 20;

    /// <inheritdoc cref="HttpSettings.HardwareLatency"/>
    public Func<TimeSpan> HardwareLatency { get; init; } = static () => TimeSpan.Zero;

    /// <summary>
    /// What a burst finds on a calm node. Up to a latency of 100 ms the window grows in time. Beyond that it must cover
    /// the wait for the first answers, but only up to 400 ms, since a stall looks like slow hardware.
    /// </summary>
    public long CalmSize =>
        Math.Min(MaxSize, FirstSize + (long)(AssumedRate * Math.Clamp(HardwareLatency().TotalSeconds - 0.1, 0, 0.3)));

    /// <summary>Reads begin with much room, since one that misses its deadline leaves nothing behind.</summary>
    public static WindowLimits OfReads(HttpSettings settings) =>
        new(RequestsOf(settings), MaxReads / 4, MaxReads, settings.OverloadWait);

    public static WindowLimits OfWrites(HttpSettings settings)
    {
        var most = Math.Min(Math.Max(MaxWrites, 8L * settings.MaxValueSize), settings.MaxBytesPerPeer / 2);
        return new(RequestsOf(settings), Math.Min(FirstWrites, most), most, settings.OverloadWait)
        {
            HardwareLatency = settings.HardwareLatency,
        };
    }

    /// <summary>These requests wait for their rivals, so their latency says nothing about the load.</summary>
    public static WindowLimits OfBusyKeys(HttpSettings settings) =>
        new(Math.Max(1, settings.MaxInFlight / 2), MaxWrites, MaxWrites, OverloadWait: null);

    /// <summary>Leaves a sixteenth of a peer's limit to hints, repairs and the reads of watches.</summary>
    private static int RequestsOf(HttpSettings settings) =>
        Math.Min(settings.MaxInFlight, settings.MaxInFlightPerPeer - settings.MaxInFlightPerPeer / 16);
}
