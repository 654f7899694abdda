using KvNode.Storage;
using KvNode.Storage.Rocks;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>Background work may outlive its database. Using a native handle then would end the process.</summary>
public sealed class RocksCloseTests : IDisposable
{
    private readonly RocksFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_collection_of_blobs_cannot_record_its_result_in_a_closed_database()
    {
        using var database = new RocksDatabase(new(_folder.State, 1 << 20, 1 << 20, CheckBelow: 0, MustExist: false));
        var meta = new RocksMeta(database);

        database.Dispose();

        Assert.EndsWith("is closed", Assert.Throws<EntryTableException>(() => meta.SetCollectedBlobs(1)).Message);
    }

    [Fact]
    public void A_closed_table_refuses_writes_to_its_rows_and_to_its_index()
    {
        using var table = _folder.Open();
        var index = table.OpenDigests();

        table.Dispose();

        Assert.Throws<EntryTableException>(() => table.Apply([RocksFolder.Row(1)], 1));
        Assert.Throws<EntryTableException>(() => index.WritePosition(next: null));
    }
}
