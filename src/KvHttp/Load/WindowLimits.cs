namespace KvHttp.Load;

/// <summary>The bounds of a <see cref="FairWindow"/>. Sizes are in the unit of <see cref="Work.Cost"/>.</summary>
/// <param name="MaxRequests">The limit of <see cref="Work.Requests"/>, which is never exceeded.</param>
/// <param name="FirstSize">What a burst finds on an idle node.</param>
/// <param name="OverloadWait">See <see cref="HttpSettings.OverloadWait"/>; null = always the largest size.</param>
internal sealed record WindowLimits(int MaxRequests, long FirstSize, long MaxSize, TimeSpan? OverloadWait)
{
    /// <summary>Three coordinators may send so much to a disk of 2 MB/s before the first answer warns them.</summary>
    private const long FirstWrites = 1 << 20;

    /// <summary>Keeps a fast journal busy; more would only wait in the replicas' memory.</summary>
    private const long MaxWrites = 32 << 20;

    private const long MaxReads = 256 << 20;

    /// <summary>Reads begin with much room, since one that misses its deadline leaves nothing behind.</summary>
    public static WindowLimits OfReads(HttpSettings settings) =>
        new(RequestsOf(settings), MaxReads / 4, MaxReads, settings.OverloadWait);

    public static WindowLimits OfWrites(HttpSettings settings)
    {
        var most = Math.Min(Math.Max(MaxWrites, 8L * settings.MaxValueSize), settings.MaxBytesPerPeer / 2);
        return new(RequestsOf(settings), Math.Min(FirstWrites, most), most, settings.OverloadWait);
    }

    /// <summary>These requests wait for their rivals, so their latency says nothing about the load.</summary>
    public static WindowLimits OfBusyKeys(HttpSettings settings) =>
        new(Math.Max(1, settings.MaxInFlight / 2), MaxWrites, MaxWrites, OverloadWait: null);

    /// <summary>Leaves a sixteenth of a peer's limit to hints, repairs and the reads of watches.</summary>
    private static int RequestsOf(HttpSettings settings) =>
        Math.Min(settings.MaxInFlight, settings.MaxInFlightPerPeer - settings.MaxInFlightPerPeer / 16);
}
