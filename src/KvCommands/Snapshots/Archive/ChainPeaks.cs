using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>Finds sharp drops between a follower's snapshots, each of which counts with its fullest point.</summary>
internal sealed class ChainPeaks(ISnapshotStore store)
{
    private readonly Dictionary<string, Peak> _peaks = new(StringComparer.Ordinal);

    /// <returns>Null unless the drop is sharp.</returns>
    /// <exception cref="InvalidDataException">A file cannot be read for now.</exception>
    public SharpDrop? Between(StoredSnapshot old, StoredSnapshot newest)
    {
        // The parts are the larger read, and seldom needed: this assumes that all changed keys are new.
        var atMost = old.Manifest!.Entries + Replay(old, new KeyCounter()).Entries;
        if (!SharpDrop.IsSharp(atMost, newest.Manifest!.Entries))
            return null;
        var peak = PeakOf(old);
        if (!SharpDrop.IsSharp(peak.Entries, newest.Manifest.Entries))
            return null;
        var left = Math.Max(newest.Manifest.Entries, PeakOf(newest).Entries);
        return SharpDrop.IsSharp(peak.Entries, left) ? new(old, peak.Entries, left) { Point = peak.Point } : null;
    }

    private Peak PeakOf(StoredSnapshot snapshot)
    {
        if (_peaks.TryGetValue(snapshot.Id, out var known))
            return known;
        var keys = new KeyCounter();
        ReadUntilDamage(
            new SnapshotReader(store, snapshot.Id, snapshot.Manifest!).ReadAhead(), item => keys.Add(item.Key));
        return _peaks[snapshot.Id] = Replay(snapshot, keys);
    }

    private Peak Replay(StoredSnapshot snapshot, KeyCounter keys)
    {
        var peak = new Peak(0, Point: null);
        var path = snapshot.Changes.LastLinkedPoint is { } last ? snapshot.Changes.PathTo(last) : [];
        ReadUntilDamage(new ChainReader(store, snapshot).Read(path, _ => true), read =>
        {
            foreach (var change in read.Changes.Where(change => change.Point is null))
            {
                if (change.Value is null)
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
