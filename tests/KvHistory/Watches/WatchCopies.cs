using KvHistory.Promises;

namespace KvHistory.Watches;

/// <summary>
/// A long poll reports only a difference, and a stream only keys of its prefix. Once the store is at rest, a stream's
/// copy equals the replicas: no write with an unknown outcome excuses a difference, and swept values are gone.
/// </summary>
public static class WatchCopies
{
    /// <summary>One for each answer or key that breaks the promise; none when all is well.</summary>
    /// <param name="notices">Notices of any watchers, in the order of their arrival.</param>
    /// <param name="atRest">One of each node, with its expired values. Nothing is written from then on.</param>
    /// <param name="lost">Names the keys that may have gone back without a change; null = none.</param>
    public static IReadOnlyList<string> Objections(
        IEnumerable<WatchNotice> notices, IReadOnlyList<ReplicaSnapshot> atRest, UnsyncedWrites? lost = null) =>
        [.. notices.GroupBy(notice => notice.Client).SelectMany(own => OfWatcher(own, atRest, lost))];

    private static IEnumerable<string> OfWatcher(
        IEnumerable<WatchNotice> own, IReadOnlyList<ReplicaSnapshot> atRest, UnsyncedWrites? lost)
    {
        var copy = new WatchCopy();
        foreach (var notice in own)
        {
            if (notice.Kind == NoticeKind.Polled && notice.Item?.Version == copy[notice.Key]?.Version)
                yield return $"{notice} is what the long poll had seen";
            copy.Apply(notice);
            if (notice.Kind != NoticeKind.Synced)
                continue;
            foreach (var key in copy.Keys.Where(key => !notice.Concerns(key)))
                yield return $"{notice} has {key}, which lies outside";
            var isFinal = notice.Since >= atRest.Max(snapshot => (long?)snapshot.At);
            foreach (var difference in isFinal ? Differences(notice, copy, atRest, lost) : [])
                yield return difference;
        }
    }

    private static IEnumerable<string> Differences(
        WatchNotice synced, WatchCopy copy, IReadOnlyList<ReplicaSnapshot> atRest, UnsyncedWrites? lost)
    {
        var values = atRest.SelectMany(snapshot => snapshot.Entries)
            .Where(held => held.Value.Value is not null && synced.Concerns(held.Key))
            .ToLookup(held => held.Key, held => held.Value);
        return copy.Keys.Union(values.Select(ofKey => ofKey.Key))
            .Where(key => lost?.Concern(key) != true)
            .Where(key => copy[key] is { } item
                ? !values[key].Any(entry => entry.Tag == item.Version)
                : !values[key].All(entry => synced.Clocks.MayRuleOut(entry.ExpiresAt)))
            .Select(key => $"{key}: {synced} ends with {copy[key]?.Value ?? "no value"}, but the replicas have "
                + (values[key].FirstOrDefault()?.ToString() ?? "no value"));
    }
}
