using KvHistory.Promises;
using KvHistory.Transactions;

namespace KvHistory.Timelines;

/// <summary>
/// What a person needs to see of a run that has failed: the timeline of the first key that an objection names, with the
/// faults on the way and what each node's disk held.
/// </summary>
public static class FailureStory
{
    private static readonly char[] BetweenWords = [' ', ':', ',', ';'];

    /// <param name="disks">Disks of any nodes, in any order.</param>
    public static string Of(History history, IEnumerable<string> objections, IEnumerable<ReplicaSnapshot> disks)
    {
        var keys = history.Operations.Select(operation => operation.Key).ToHashSet();
        var key = objections.SelectMany(objection => objection.Split(BetweenWords)).FirstOrDefault(keys.Contains);
        // A transaction is understood only with its other keys.
        return key is null || history.Entries.OfType<RecordedCall>().Any(call => call.Parts.Any(one => one.Key == key))
            ? Timeline.Of(history.Entries)
            : $"{key}:\n{Timeline.Of([.. history.Entries, .. Held(key, disks)], key)}";
    }

    /// <summary>An event for each time that a node's disk was seen to have changed.</summary>
    private static IEnumerable<Event> Held(string key, IEnumerable<ReplicaSnapshot> disks)
    {
        foreach (var ofNode in disks.OrderBy(disk => disk.At).GroupBy(disk => disk.Node))
        {
            ReplicaEntry? last = null;
            foreach (var disk in ofNode)
            {
                var entry = disk.Entries.GetValueOrDefault(key);
                if (entry != last)
                    yield return new Event(disk.At, $"n{disk.Node}'s disk has {entry?.ToString() ?? "nothing"}");
                last = entry;
            }
        }
    }
}
