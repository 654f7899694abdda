using System.Buffers.Binary;
using System.Security.Cryptography;
using KvCommands.Bulk.Import;

namespace KvCommands.Snapshots.Archive;

/// <summary>
/// Replays changes, and tells how each point differs from the one before. It keeps each key, but only a hash of its
/// value.
/// </summary>
internal sealed class PointDifferences
{
    /// <summary>What the changes so far have made of the keys, without any image.</summary>
    private readonly Dictionary<string, State> _present = new(StringComparer.Ordinal);

    /// <summary>What the last point holds, where that may differ from the present. Null means no value.</summary>
    private Dictionary<string, State?> _atLastPoint = new(StringComparer.Ordinal);

    /// <summary>Forgets the present, before the entries of another snapshot are applied.</summary>
    public void Clear()
    {
        foreach (var (key, state) in _present)
            _atLastPoint.TryAdd(key, state);
        _present.Clear();
    }

    public void Apply(Change change)
    {
        _atLastPoint.TryAdd(change.Key, PresentOf(change.Key));
        if (StateOf(change) is { } state)
            _present[change.Key] = state;
        else
            _present.Remove(change.Key);
    }

    /// <summary>Marks a point.</summary>
    /// <param name="images">What the point holds instead of the present, at most one for each key.</param>
    /// <returns>The keys that differ from the last point, in no order. A later expiry is no difference.</returns>
    public List<(string Key, bool IsDeleted)> EndPoint(IEnumerable<Change> images)
    {
        var imaged = images.ToDictionary(image => image.Key, StateOf, StringComparer.Ordinal);
        foreach (var key in imaged.Keys)
            _atLastPoint.TryAdd(key, PresentOf(key));
        var differences =
            from last in _atLastPoint
            let now = imaged.TryGetValue(last.Key, out var image) ? image : PresentOf(last.Key)
            where now?.Hash != last.Value?.Hash || !Differences.IsKept(last.Value?.ExpiresAt, now?.ExpiresAt)
            select (last.Key, now is null);
        List<(string, bool)> found = [.. differences];
        _atLastPoint = imaged;
        return found;
    }

    private static State? StateOf(Change change) => change.Value is { } value
        ? new(BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(value)), change.ExpiresAt)
        : null;

    private State? PresentOf(string key) => _present.TryGetValue(key, out var state) ? state : null;

    private readonly record struct State(long Hash, DateTimeOffset? ExpiresAt);
}
