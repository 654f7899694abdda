namespace KvCommands.Snapshots.Archive;

/// <summary>What one key has become between a point and the point before it.</summary>
/// <remarks>
/// The points' states are in order, and so are a stream's changes. But an image or a snapshot's value may lie anywhere
/// among the changes around it, and deletions have no version. So a change that no point holds counts only if it
/// surely lies between the two points.
/// </remarks>
/// <param name="Point">The point's time.</param>
/// <param name="CompleteUntil">See <see cref="ChangeTrailer.CompleteUntil"/>.</param>
internal sealed record PointInterval(DateTimeOffset Point, DateTimeOffset CompleteUntil)
{
    /// <summary>The oldest first.</summary>
    public List<Change> Changes { get; } = [];

    /// <summary>
    /// What the point holds instead of the last change; null if it has no image of the key. An image hides the
    /// transactions that the stream has reported too early, and may hold a plain write that it has yet to report.
    /// </summary>
    public Change? Image { get; set; }

    /// <param name="previous">The interval before, in the same chain.</param>
    /// <returns>The oldest first. A state may be repeated.</returns>
    public List<Change> StatesAfter(PointInterval previous)
    {
        if (previous.Image is not { } image)
            return UpToPoint(Changes, Changes.LastOrDefault());

        // Unless another change follows, the one that the image has hidden shows again.
        List<Change> changes = [.. previous.Changes.TakeLast(1), .. Changes];
        var later = changes.SkipWhile(change =>
            !(image.Version is null ? change.WrittenAt > previous.Point : change.Version > image.Version));
        return UpToPoint([.. later], changes.LastOrDefault());
    }

    /// <summary>Like <see cref="StatesAfter"/>, for a chain's first interval, which includes its save.</summary>
    /// <param name="saved">Reads what the snapshot holds.</param>
    /// <param name="previous">A point of another chain, from before <see cref="CompleteUntil"/>; null for none.</param>
    public List<Change> FirstStates(Func<Change> saved, SnapshotManifest save, PointTimes? previous)
    {
        var undoAt = previous?.File.Point;
        List<Change> later = [.. Changes.SkipWhile(change => undoAt is not null && !(change.WrittenAt > undoAt))];
        // The stream has run since before the save, so it has reported whatever such a point lacks.
        if (previous?.CompleteUntil >= save.StartedAt)
            return UpToPoint(later, Changes.LastOrDefault());
        if (Changes.Count == 0)
            return [Image ?? saved()];

        // The save ran beside the changes, and may have seen one that the stream has skipped.
        var precedesChanges = Changes.Count == 1 || Changes[0].WrittenAt > save.EndedAt;
        var precedesPoint = Image is null && CompleteUntil >= save.EndedAt;
        var states = UpToPoint(later, Changes[^1]);
        return precedesChanges && precedesPoint && !(undoAt > save.StartedAt) ? [saved(), .. states] : states;
    }

    /// <param name="changes">Each follows the point before.</param>
    /// <param name="last">What this point holds, unless it has an image; null if that is no news.</param>
    private List<Change> UpToPoint(List<Change> changes, Change? last)
    {
        if (Image is not { } image)
            return last is null ? [] : [.. changes, last];
        // An absence has no version, and a hidden transaction may have got its own before the cut.
        var held = changes.FindLastIndex(change => change.Version <= image.Version);
        return [.. changes[..(held + 1)], image];
    }
}
