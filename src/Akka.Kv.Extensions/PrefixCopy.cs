namespace Akka.Kv.Extensions;

/// <summary>A copy of a prefix that survives the loss of the ring's data. It is not safe for concurrent use.</summary>
/// <remarks>
/// A key that is missing after a reset was either deleted unseen, or lost. It counts as deleted only if another key
/// still has the version that was known: an empty ring has none, and an import gives new ones. A lost entry stays
/// until its key is written or deleted, since nothing tells when an import is complete.
/// </remarks>
/// <param name="known">What an earlier copy held.</param>
internal sealed class PrefixCopy(IEnumerable<HeldEntry> known)
{
    private readonly Dictionary<string, HeldEntry> _held =
        known.ToDictionary(held => held.Entry.Key, StringComparer.Ordinal);

    /// <summary>The entries since a reset, until they are complete. They cannot vouch for each other.</summary>
    private Dictionary<string, KvEntry>? _fresh;

    /// <summary>In ordinal order.</summary>
    public HeldEntry[] Entries => [.. _held.Values.OrderBy(held => held.Entry.Key, StringComparer.Ordinal)];

    public void Apply(KvChange change)
    {
        switch (change)
        {
            case KvChange.Reset:
                _fresh = new(StringComparer.Ordinal);
                break;
            case KvChange.Put put when _fresh is not null:
                _fresh[put.Entry.Key] = put.Entry;
                break;
            case KvChange.Put put:
                _held[put.Entry.Key] = new(put.Entry, IsLost: false);
                break;
            case KvChange.Delete delete:
                _fresh?.Remove(delete.Key);
                _held.Remove(delete.Key);
                break;
            case KvChange.Synced when _fresh is not null:
                Replace(_fresh.Values);
                _fresh = null;
                break;
        }
    }

    /// <summary>Takes all that the ring has under the prefix.</summary>
    public void Replace(IReadOnlyCollection<KvEntry> entries)
    {
        var hasSurvived = entries.Any(entry =>
            _held.TryGetValue(entry.Key, out var held) && !held.IsLost && held.Entry.Version == entry.Version);
        foreach (var (key, held) in _held.Where(pair => !pair.Value.IsLost).ToList())
        {
            if (hasSurvived)
                _held.Remove(key);
            else
                _held[key] = held with { IsLost = true };
        }

        foreach (var entry in entries)
            _held[entry.Key] = new(entry, IsLost: false);
    }

    /// <summary>The ring cannot report the expiry of an entry that it has lost.</summary>
    public void DropExpired(TimeProvider time)
    {
        foreach (var (key, held) in _held.Where(pair => pair.Value.Entry.ExpiresAt is not null).ToList())
        {
            var seenAt = held.SeenAt ?? time.GetTimestamp();
            if (held.IsLost && HasExpired(held.Entry, time.GetUtcNow(), time.GetElapsedTime(seenAt)))
                _held.Remove(key);
            else
                _held[key] = held with { SeenAt = seenAt };
        }
    }

    /// <summary>Ring time may be far ahead of the wall clock. It has then run on from the entry's version.</summary>
    private static bool HasExpired(KvEntry entry, DateTimeOffset wallClock, TimeSpan heldFor) =>
        entry.ExpiresAt <= wallClock
        || entry.ExpiresAt?.ToUnixTimeMilliseconds() <= VersionTime.Of(entry.Version) + heldFor.TotalMilliseconds;
}
