using KvHistory;

namespace KvSimulation.Plans;

/// <summary>The window of each try of a write, around the true time at which that try begins.</summary>
/// <param name="BeginsNow">
/// True = as for a repeat, so that a node whose clock is behind must move it ahead. False = it has no lower bound.
/// </param>
/// <param name="Length">From the start of the try to the end of the window; negative if that has passed.</param>
internal sealed record PlannedWindow(bool BeginsNow, TimeSpan Length)
{
    /// <summary>Beyond any version that a node accepts, until the write's deadline.</summary>
    public static readonly TimeSpan Ample = TimeSpan.FromMinutes(10);

    /// <summary>Whether a healthy ring may fail the write, since its versions can be ahead of the time.</summary>
    public bool MayRunOut => Length < Ample;

    public WriteWindow At(DateTimeOffset now) =>
        new(BeginsNow ? now.ToUnixTimeMilliseconds() - 1 : 0, (now + Length).ToUnixTimeMilliseconds());
}
