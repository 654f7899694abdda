namespace KvCommands.Snapshots.Archive;

/// <summary>What one key has become between a point and the point before it.</summary>
/// <param name="UndoAt">The point before; null if the archive has none.</param>
internal sealed record PointInterval(ChangeFile Point, DateTimeOffset? UndoAt)
{
    /// <summary>The oldest first.</summary>
    public List<Change> Changes { get; } = [];

    /// <summary>What the point holds instead of the last change; null if it has no image of the key.</summary>
    public Change? Image { get; set; }

    /// <inheritdoc cref="ChangeTrailer.CompleteUntil"/>
    public DateTimeOffset? CompleteUntil { get; init; }

    /// <summary>What the point holds; null if that is what the point before holds.</summary>
    public Change? Outcome => Image ?? Changes.LastOrDefault();

    /// <summary>
    /// Moves changes across the point, so that this interval ends with its <see cref="Image"/>. An image hides the
    /// transactions that the stream has reported too early. It may also hold a plain write that the stream reports
    /// only after the point, or never.
    /// </summary>
    /// <param name="later">The changes between this point and the next.</param>
    /// <param name="wasAbsent">Tells whether the key had no value when this interval began.</param>
    public void EndAtImage(List<Change> later, Func<bool> wasAbsent)
    {
        if (Image is not { } image)
            return;
        List<Change> all = [.. Changes, .. later];
        // A key's versions only rise.
        var end = image.Value is null
            ? EndOfAbsence(all, wasAbsent)
            : all.FindLastIndex(change => change.Version <= image.Version) + 1;
        Changes.Clear();
        Changes.AddRange([.. all[..end], image]);
        later.Clear();
        later.AddRange(all[end..]);
    }

    /// <summary>
    /// A deletion has no version, so the image stands for the nearest one, an earlier one first. But it follows every
    /// put from before the cut, even if the stream has skipped the deletion.
    /// </summary>
    private int EndOfAbsence(List<Change> all, Func<bool> wasAbsent)
    {
        var last = Changes.FindLastIndex(change => change.Value is null);
        var held = all.FindLastIndex(change =>
            change.Version is { } version && SnapshotManifest.TimeOf(version.ToString()) < CompleteUntil);
        if (last > held || (held < 0 && wasAbsent()))
            return last + 1;
        return all.FindIndex(held + 1, change => change.Value is null) is >= 0 and var next
            ? next + 1
            : Math.Max(held + 1, Changes.Count);
    }
}
