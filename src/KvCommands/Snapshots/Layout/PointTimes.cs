namespace KvCommands.Snapshots.Layout;

/// <summary>
/// What three clocks say of a point: the ring's, the follower's and the store's. Ring time dates the point, but leads
/// the clocks for weeks after they have stepped back. It counts as ahead only by as much as it leads both other clocks,
/// so that neither of those changes a result by being wrong.
/// </summary>
/// <param name="CompleteUntil">The point holds every write that was acknowledged before this ring time.</param>
/// <param name="StoredAt">By the follower's clock; null if the file does not say.</param>
internal sealed record PointTimes(ChangeFile File, DateTimeOffset CompleteUntil, DateTimeOffset? StoredAt)
{
    /// <summary>The default of <c>kv.clock.max-drift</c>.</summary>
    public static readonly TimeSpan NotableLead = TimeSpan.FromMinutes(1);

    /// <summary>When the point was stored, by the clocks.</summary>
    public DateTimeOffset ByClocks => new[] { StoredAt ?? File.WrittenAt, File.WrittenAt }.Max();

    /// <summary>How far ring time was ahead. Without the follower's time, the store may have been slow.</summary>
    public TimeSpan Lead => File.Point!.Value - ByClocks;

    /// <summary>The age of the newest writes that the point is sure to hold.</summary>
    /// <returns>Null if all three clocks date the point in the future, which tells nothing of its age.</returns>
    public TimeSpan? LagAt(DateTimeOffset now)
    {
        var lag = now - new[] { CompleteUntil, StoredAt is null ? CompleteUntil : ByClocks }.Min();
        // A point from the future shows that a second clock was ahead as well, as by the site's time server.
        if (lag < -NotableLead)
            lag = now - new[] { StoredAt ?? File.WrittenAt, File.WrittenAt }.Min();
        return lag < -NotableLead ? null : lag;
    }
}
