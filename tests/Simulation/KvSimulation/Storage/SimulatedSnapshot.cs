using System.Text;
using KvNode.Backup;
using KvSimulation.Plans;

namespace KvSimulation.Storage;

/// <summary>A snapshot with a value for each key. Every value names its snapshot, but for the counters'.</summary>
internal sealed record SimulatedSnapshot(string Id, DateTimeOffset LastWrite, IReadOnlyList<string> Keys) : ISnapshot
{
    /// <summary>Of the brief keys' values.</summary>
    public static readonly TimeSpan TimeToLive = TimeSpan.FromHours(1);

    public long Entries => Keys.Count;

    public IEnumerable<SnapshotEntry> Read() => Keys.Select((key, index) => new SnapshotEntry(
        key,
        Encoding.ASCII.GetBytes(CounterPlanner.IsCounter(key) ? "0" : $"{Id}-{index}"),
        key.StartsWith(BriefPlanner.KeyPrefix, StringComparison.Ordinal)
            ? (LastWrite + TimeToLive).ToUnixTimeMilliseconds()
            : null));

    public void Dispose()
    {
        // Nothing is held.
    }
}
