using KvMessages;
using KvNode.Storage.Rocks;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>One batch after the other uses the same native memory.</summary>
public sealed class RocksBatchTests : IDisposable
{
    private readonly RocksFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void What_a_batch_has_not_written_is_not_written_by_the_next()
    {
        var (abandoned, written) = (RocksFolder.Row(1, valueSize: 200_000), RocksFolder.Row(2));
        using var database = new RocksDatabase(new RocksSettings(_folder.State, 1 << 20, 1 << 20, 0, MustExist: false));
        using (var first = new RocksBatch(database))
            RocksRow.Add(first, abandoned);

        using var second = new RocksBatch(database);
        RocksRow.Add(second, written);
        second.Write();

        Assert.Null(database.Get(RocksFamily.Entries, abandoned.Key.Utf8.Span));
        Assert.NotNull(database.Get(RocksFamily.Entries, written.Key.Utf8.Span));
    }

    [Fact]
    public void A_row_has_none_of_the_bytes_of_the_larger_ones_before_it()
    {
        int[] sizes = [5 << 20, 1 << 20, 100_001, RocksOptions.BlobSize, RocksOptions.BlobSize - 1, 10];
        var rows = sizes.Select((size, row) => RocksFolder.Row(row, size))
            .Select(row => Entry.Put(row.Key, row.Version, row.Value, expiresAt: 7).Lift(Version.Of(99, 0, 0)))
            .ToList();
        using var table = _folder.Open();

        foreach (var row in rows)
            table.Apply([row], table.Mark.SequenceNr + 1);

        Assert.Equal(rows, rows.Select(row => table.Find(row.Key)));
    }
}
