using KvMessages;
using KvNode.Ranges;
using KvNode.Storage.Rocks;
using KvNode.Storage.Scrub;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>Which values a scan reads from blob files.</summary>
public sealed class BlobScanTests : IDisposable
{
    private const int Large = RocksOptions.BlobSize;

    private static readonly ScanPage Keys =
        new(Key.Of("a"), AfterStart: false, End: null, LiveAt: null, MaxEntries: 100, MaxBytes: Large)
        {
            KeysOnly = true,
        };

    private readonly RocksFolder _folder = new();
    private RocksTable _table;

    public BlobScanTests() => _table = _folder.Open();

    public void Dispose()
    {
        _table.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void A_page_of_keys_reads_no_blob()
    {
        Entry[] newest =
        [
            Put("a", 2, expiresAt: 10, Large).Lift(Version.Of(3, 0, 0)), Put("b", 2), Tombstone("c", 2),
            Put("d", 2, size: Large),
        ];
        Store([.. newest.Select(entry => Put(entry.Key.ToString(), 1, size: Large))]);
        Store(newest);

        var page = Read(Keys, blobs: 0);

        Assert.Equal(newest.Select(one => (one.WithoutValue(), one.Tag)), page.Entries.Select(one => (one, one.Tag)));
    }

    [Fact]
    public void A_page_with_sizes_reads_the_blobs()
    {
        Store(Put("a", 1, size: Large));

        Assert.Equal([Large], Read(Keys with { WantsSizes = true }, blobs: 1).Sizes!);
    }

    [Fact]
    public void Blobs_of_an_earlier_release_are_read_and_count_towards_the_end_of_a_page()
    {
        Store(Put("a00", 1, size: Large));
        Entry[] newest = [.. Enumerable.Range(0, 20).Select(i => Put($"a{i:d2}", 2, size: Large))];
        _table.Dispose();
        _folder.ApplyWithoutHeaders(newest);
        _table = _folder.Open();

        var page = Read(Keys, blobs: PageDraft.SkippedPages);

        Assert.Equal(newest.Take(PageDraft.SkippedPages).Select(entry => entry.WithoutValue()), page.Entries);
    }

    [Fact]
    public void Blobs_whose_headers_are_damaged_are_read_instead()
    {
        Entry[] entries = [Put("a", 1, size: Large), Put("b", 1, size: Large)];
        Store(entries);
        _table.Dispose();
        RocksFolder.Damage(RocksFolder.Largest(_folder.State, family: "expiry"), place: 0.01);
        _table = _folder.Open();

        Assert.Equal(entries.Select(entry => entry.WithoutValue()), Read(Keys, blobs: 2).Entries);
    }

    [Fact]
    public void A_scan_of_headers_shows_no_key_older_than_it_was_at_the_start()
    {
        Store([.. "abcd".Select(key => Put(key.ToString(), 1, size: Large))]);
        using var reader = _table.OpenReader();
        using var rows = reader.ScanHeaders(Key.Of("a"), null);

        Store(Purge("a", 1), Put("b", 2, size: Large), Purge("c", 1), Tombstone("d", 2));

        Assert.Equal(Put("b", 2).WithoutValue(), rows.Next());
        Assert.Equal(Put("d", 1).WithoutValue(), rows.Next());
        Assert.Null(rows.Next());
    }

    [Fact]
    public void A_scrub_reads_each_blob_once()
    {
        Store([.. "abcd".Select(key => Put(key.ToString(), 1, size: Large))]);
        using var reader = _table.OpenReader();
        var run = new ScrubRun(maxBytes: 1, onDamagedRow: null);

        var blobs = RocksSteps.BlobsRead(() =>
        {
            while (!run.IsDone)
                run.Step(reader);
        });

        Assert.Equal((4, 4), (run.Rows, blobs));
    }

    private void Store(params Entry[] entries)
    {
        _table.Apply(entries, _table.Mark.SequenceNr + 1);
        _table.Flush();
    }

    private ScannedPage Read(ScanPage order, int blobs)
    {
        using var reader = _table.OpenReader();
        ScannedPage page = null!;
        Assert.Equal(blobs, RocksSteps.BlobsRead(() =>
        {
            using var scan = SnapshotScan.Begin(reader, order);
            page = scan.Read(order, maxRows: 100);
        }));
        return page;
    }
}
