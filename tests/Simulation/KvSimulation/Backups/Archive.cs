using KvHistory;
using KvSimulation.Clients;

namespace KvSimulation.Backups;

/// <summary>What a <see cref="Follower"/> has stored since a reset: a snapshot, and each key's last event.</summary>
internal sealed class Archive
{
    private readonly Dictionary<string, RangeItem?> _changes = [];
    private long _latestClock;

    /// <summary>Null until the save has ended.</summary>
    public IReadOnlyList<RangeItem>? Snapshot { get; private set; }

    public bool IsSaving { get; set; }

    /// <summary>The token of the last <c>synced</c>.</summary>
    public string? Position { get; set; }

    public void Keep(RangeRead snapshot)
    {
        Snapshot = snapshot.Items;
        Note(snapshot.Clocks);
    }

    /// <param name="value">Null = deleted.</param>
    public void Change(Key key, Entry? value) => _changes[$"{key}"] = value is null ? null : ClientCalls.ItemOf(value);

    /// <returns>The readings, with the latest time by which any node may have taken a value for expired.</returns>
    public ClockReadings Note(ClockReadings clocks) =>
        clocks with { Latest = _latestClock = Math.Max(_latestClock, clocks.Latest) };

    /// <summary>What a restore would load, in the order of the keys. It leaves out what has expired.</summary>
    public List<RangeItem> Restore(IEnumerable<Entry> images, ClockReadings clocks)
    {
        var items = Snapshot!.ToDictionary(item => item.Key, RangeItem? (item) => item);
        foreach (var (key, item) in _changes)
            items[key] = item;
        foreach (var image in images)
            items[$"{image.Key}"] = image.IsTombstone ? null : ClientCalls.ItemOf(image);
        return [.. items.Values.OfType<RangeItem>().Where(item => !clocks.RuleOut(item.ExpiresAt))
            .OrderBy(item => item.Key, StringComparer.Ordinal)];
    }
}
