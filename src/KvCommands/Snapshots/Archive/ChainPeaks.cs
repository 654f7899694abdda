using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>Finds sharp drops between a follower's snapshots, each of which counts with its fullest point.</summary>
/// <remarks>
/// A value that was due to expire before the newest snapshot does not count. Nor do the newest one's values that are as
/// short-lived, or fresh sessions could hide the loss of all other keys.
/// </remarks>
internal sealed class ChainPeaks(ISnapshotStore store)
{
    private readonly Dictionary<(string Id, DateTimeOffset AliveAt), Peak> _peaks = [];

    /// <returns>Null unless the drop is sharp.</returns>
    /// <exception cref="InvalidDataException">A file cannot be read for now.</exception>
    public SharpDrop? Between(StoredSnapshot old, StoredSnapshot newest)
    {
        // The parts are the larger read, and seldom needed: this assumes that all changed keys are new.
        var atMost = old.Manifest!.Entries + Replay(old, new KeyCounter(), DateTimeOffset.MinValue).Entries;
        if (!SharpDrop.IsSharp(atMost, newest.Manifest!.Entries))
            return null;
        var start = StartOf(newest);
        if (PeakOf(old, start) is not { Entries: > 0, Point: { } point } peak)
            return null;
        var left = PeakOf(newest, aliveAt: start + (start - point)).Entries;
        return SharpDrop.IsSharp(peak.Entries, left) ? new(old, peak.Entries, left) { Point = peak.Point } : null;
    }

    /// <summary>Whether a drop between two manifests is sharp only because they count the expired values.</summary>
    /// <exception cref="InvalidDataException">A file cannot be read for now.</exception>
    public bool IsDueToExpiry(SharpDrop drop, StoredSnapshot newest)
    {
        var (start, expired) = (StartOf(newest), 0L);
        ReadUntilDamage(EntriesOf(drop.Old), item => expired += item.IsExpiredAt(start) ? 1 : 0);
        return !SharpDrop.IsSharp(drop.Entries - expired, drop.Left);
    }

    /// <summary>The time of its first point. Ring time that is ahead of the clocks has expired values early.</summary>
    private DateTimeOffset StartOf(StoredSnapshot snapshot)
    {
        var first = snapshot.Changes.PathTo(snapshot.Changes.LastLinkedPoint!).First(file => file.Point is not null);
        var times = new ChainReader(store, snapshot).TrailerOf(first).TimesOf(first);
        return new[] { first.Point!.Value, times.ByClocks }.Min();
    }

    private IEnumerable<Item> EntriesOf(StoredSnapshot snapshot) =>
        new SnapshotReader(store, snapshot.Id, snapshot.Manifest!).ReadAhead();

    private Peak PeakOf(StoredSnapshot snapshot, DateTimeOffset aliveAt)
    {
        if (_peaks.TryGetValue((snapshot.Id, aliveAt), out var known))
            return known;
        var keys = new KeyCounter();
        ReadUntilDamage(EntriesOf(snapshot).Where(item => !item.IsExpiredAt(aliveAt)), item => keys.Add(item.Key));
        return _peaks[(snapshot.Id, aliveAt)] = Replay(snapshot, keys, aliveAt);
    }

    private Peak Replay(StoredSnapshot snapshot, KeyCounter keys, DateTimeOffset aliveAt)
    {
        var peak = new Peak(0, Point: null);
        var path = snapshot.Changes.LastLinkedPoint is { } last ? snapshot.Changes.PathTo(last) : [];
        ReadUntilDamage(new ChainReader(store, snapshot).Read(path, _ => true), read =>
        {
            foreach (var change in read.Changes.Where(change => change.Point is null))
            {
                if (change.Value is null || change.ExpiresAt <= aliveAt)
                    keys.Remove(change.Key);
                else
                    keys.Add(change.Key);
            }

            if (read.File.Point is { } point && keys.Count >= peak.Entries)
                peak = new(keys.Count, point);
        });
        return peak;
    }

    private static void ReadUntilDamage<T>(IEnumerable<T> items, Action<T> take)
    {
        try
        {
            foreach (var item in items)
                take(item);
        }
        catch (InvalidDataException e) when (!DamagedSuccessor.IsFailedRead(e))
        {
            // No point has the keys behind the damage, so they are no reason to keep the snapshot.
        }
    }

    /// <param name="Point">The last with that many entries.</param>
    private sealed record Peak(long Entries, DateTimeOffset? Point);
}
