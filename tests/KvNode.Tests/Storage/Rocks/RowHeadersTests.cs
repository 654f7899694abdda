using KvMessages;
using KvNode.Storage.Rocks;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>The expiry of values in blob files.</summary>
public sealed class RowHeadersTests : IDisposable
{
    private const int Large = RocksOptions.BlobSize;

    private readonly RocksFolder _folder = new();
    private RocksTable _table;

    public RowHeadersTests() => _table = _folder.Open();

    public void Dispose()
    {
        _table.Dispose();
        _folder.Dispose();
    }

    /// <summary>A row has 17 bytes besides such a value.</summary>
    [Theory]
    [InlineData(Large - 18)]
    [InlineData(Large - 17)]
    [InlineData(1_000_000)]
    public void An_expired_value_is_listed_without_reading_a_blob_also_after_a_restart(int size)
    {
        var value = Put("k", 1, expiresAt: 10, size);
        Apply(value);
        AssertListed(blobs: 0, value);

        Restart();

        AssertListed(blobs: 0, value);
    }

    [Theory]
    [InlineData(1, 1000L)]
    [InlineData(Large, 1000L)]
    [InlineData(Large, null)]
    public void The_index_rows_of_former_values_go_without_reading_a_blob(int size, long? expiresAt)
    {
        for (var version = 1; version <= 20; version++)
            Apply(Put("k", version, expiresAt: version, version % 2 == 0 ? Large : 1));
        Apply(Put("k", 21, expiresAt, size));
        _table.Flush();

        AssertListed(blobs: 0);

        Assert.Equal(20, RocksSteps.OverPurgedRows(() => AssertListed(blobs: 0)));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(Large)]
    public void Of_two_values_with_one_expiry_the_newer_is_listed(int size)
    {
        var newer = Put("k", 2, expiresAt: 10, size).Lift(Version.Of(3, 0, 0));
        Apply(Put("k", 1, expiresAt: 10, Large));
        _table.Flush();

        Apply(newer);
        AssertListed(blobs: 0, newer);

        _table.Flush();
        AssertListed(blobs: 0, newer);
    }

    [Fact]
    public void After_an_earlier_release_has_run_no_header_counts_and_each_value_is_read_once()
    {
        var kept = Put("kept", 1, expiresAt: 10, Large);
        var rewritten = Put("rewritten", 2, expiresAt: 11, Large);
        Apply(kept, Put("rewritten", 1, expiresAt: 11, Large), Put("renewed", 1, expiresAt: 12, Large));

        Restart(() => _folder.ApplyWithoutHeaders(
            rewritten, Put("renewed", 2, expiresAt: 13), Put("renewed", 3, expiresAt: null, Large)));

        AssertListed(blobs: 3, kept, rewritten);
        Apply(Put("other", 4));
        Restart();
        AssertListed(blobs: 0, kept, rewritten);
    }

    [Fact]
    public void A_commit_after_an_earlier_release_has_run_does_not_make_the_old_headers_count_again()
    {
        Apply(Put("k", 1, expiresAt: 10, Large));
        Restart(() => _folder.ApplyWithoutHeaders(Put("k", 2, expiresAt: null, Large)));
        Apply(Put("other", 3, expiresAt: null, Large));

        Restart();

        AssertListed(blobs: 1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_purge_removes_the_header(bool isFlushed)
    {
        Apply(Put("k", 1, size: Large), Put("other", 1, size: Large));
        Apply(Tombstone("k", 2));
        if (isFlushed)
            Restart();

        Apply(Purge("k", 2), Purge("small", 2));

        _table.Dispose();
        using var database = new RocksDatabase(new RocksSettings(_folder.State, 1 << 20, 1 << 20, 0, MustExist: true));
        Assert.Null(database.Get(RocksFamily.Expiry, [0x80, .. "k"u8]));
        Assert.NotNull(database.Get(RocksFamily.Expiry, [0x80, .. "other"u8]));
    }

    private void Apply(params Entry[] entries) => _table.Apply(entries, _table.Mark.SequenceNr + 1);

    private void Restart(Action? meanwhile = null)
    {
        _table.Dispose();
        meanwhile?.Invoke();
        _table = _folder.Open();
    }

    private void AssertListed(int blobs, params Entry[] expected)
    {
        using var reader = _table.OpenReader();
        IReadOnlyList<Entry> page = [];

        Assert.Equal(blobs, RocksSteps.BlobsRead(() => page = reader.Expired(null, now: 100, limit: 100)));

        Assert.Equal(expected.Select(one => (one.WithoutValue(), one.Tag)), page.Select(one => (one, one.Tag)));
    }
}
