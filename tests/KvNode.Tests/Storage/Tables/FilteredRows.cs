using KvMessages;
using KvNode.Ranges;
using KvNode.Storage;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Tables;

/// <summary>Two folders between two runs of tombstones, each longer than a page of PostgreSQL's cursor.</summary>
internal static class FilteredRows
{
    private static readonly int[] Numbers = [.. Enumerable.Range(10, 90)];

    public static Entry[] All { get; } =
    [
        .. Numbers.Select(i => Tombstone($"a{i}", i)), .. Numbers.Select(i => Put($"b/{i}", 1)),
        .. Numbers.Select(i => Put($"c/{i}", 1)), .. Numbers.Select(i => Tombstone($"d{i}", 1)),
    ];

    public static void AssertScanOf(IEntryReader reader)
    {
        var order = new ScanPage(Key.Of("a"), AfterStart: false, Key.Of("d50"), LiveAt: null, 100, 100_000)
        {
            ScanFilter = new ScanFilter(Now: 0, DeadKeys: 1, LiveKeys: 1, new FolderRule(0, Key.Of("/"))),
        };
        using var scan = SnapshotScan.Begin(reader, order);

        var page = scan.Read(order, maxRows: 1000);

        Assert.Equal("a10 a99 b/10 c/10 d10 d49", string.Join(' ', page.Entries.Select(entry => entry.Key)));
        Assert.Equal(All[89], page.Entries[1]);
        Assert.Null(page.Next);
        var omissions = Assert.IsType<Omissions>(page.Omissions);
        Assert.Equal("1 5; 2 3", $"{string.Join(' ', omissions.Runs)}; {string.Join(' ', omissions.Cuts)}");
        Assert.All(All[1..89], row => Assert.True(omissions.Partitions.Contains(row.Key.Partition)));
    }
}
