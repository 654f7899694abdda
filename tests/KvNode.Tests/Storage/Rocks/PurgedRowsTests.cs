using KvMessages;
using KvNode.Ranges;
using KvNode.Storage.Rocks;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>RocksDB keeps a marker for each purged row until a compaction drops it.</summary>
public sealed class PurgedRowsTests : IDisposable
{
    private const int Rows = 500;

    private readonly RocksFolder _folder = new();
    private readonly RocksTable _table;

    public PurgedRowsTests() => _table = _folder.Open(writeBuffer: 32 << 20);

    public void Dispose()
    {
        _table.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_scan_steps_over_no_purged_row_outside_its_range(bool isFlushed)
    {
        Apply([Put("b/1", 1)]);
        WriteAndPurge(Rows, i => Put($"a/{i}", 1));
        WriteAndPurge(Rows, i => Put($"c/{i}", 1));
        if (isFlushed)
            _table.Flush();

        Assert.Equal(0, PurgedInScan("b/", "b0", found: 1));
        Assert.Equal(Rows, PurgedInScan("b/", "c0", found: 1));
    }

    [Fact]
    public void A_scan_to_the_last_key_steps_over_no_purged_row_of_a_transaction()
    {
        Apply([Put("a", 1)]);
        WriteAndPurge(Rows, i => Entry.Tombstone(HiddenKeys.Slot((ushort)i), Version.Of(1, 0, 0)));

        Assert.Equal(0, PurgedInScan("a", to: null, found: 1));
    }

    [Fact]
    public void A_sweep_steps_over_no_removed_row_of_a_later_expiry()
    {
        Apply([Put("due", 1, expiresAt: 10), Put("next", 1, expiresAt: 11)]);
        WriteAndPurge(Rows, i => Put($"k{i}", 1, expiresAt: 12));
        using var reader = _table.OpenReader();
        Assert.Equal(2, reader.Expired(null, now: 12, limit: Rows).Count);

        Assert.Equal(0, RocksSteps.OverPurgedRows(() => Assert.Single(reader.Expired(null, now: 10, limit: 5))));
        Assert.Equal(0, RocksSteps.OverPurgedRows(() => Assert.Equal(2, reader.Expired(null, 11, limit: 5).Count)));
        Assert.Equal(Rows, RocksSteps.OverPurgedRows(() => reader.Expired(null, now: 12, limit: 5)));
    }

    private void WriteAndPurge(int rows, Func<int, Entry> row)
    {
        var written = Enumerable.Range(0, rows).Select(row).ToList();
        Apply(written);
        _table.Flush();
        Apply([.. written.Select(entry => Entry.Purge(entry.Key, entry.Version))]);
    }

    private void Apply(IReadOnlyList<Entry> entries) => _table.Apply(entries, _table.Mark.SequenceNr + 1);

    private long PurgedInScan(string from, string? to, int found) => RocksSteps.OverPurgedRows(() =>
    {
        var page = new ScanPage(Key.Of(from), false, to is null ? null : Key.Of(to), null, 10, 1 << 20);
        using var reader = _table.OpenReader();
        using var scan = SnapshotScan.Begin(reader, page);
        Assert.Equal(found, scan.Read(page, maxRows: 100).Entries.Count);
    });
}
