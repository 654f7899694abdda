using KvNode.Backup;

namespace KvNode.Tests.Backup;

/// <summary>A snapshot in memory.</summary>
internal sealed class ListedSnapshot(SnapshotEntry[] entries) : ISnapshot
{
    public string Id => "S";

    public long Entries => entries.Length;

    public DateTimeOffset LastWrite => DateTimeOffset.FromUnixTimeMilliseconds(1000);

    public IEnumerable<SnapshotEntry> Read() => entries;

    public void Dispose()
    {
        // It holds no resources.
    }
}
