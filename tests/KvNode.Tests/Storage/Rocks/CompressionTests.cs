using KvNode.Tests.Storage.Damage;

namespace KvNode.Tests.Storage.Rocks;

public sealed class CompressionTests : IDisposable
{
    private const int Rows = 2_000;
    private const int Size = 100;

    private readonly RocksFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Damage_to_a_compressed_table_is_found_and_the_salvage_loses_only_one_block()
    {
        var rows = Enumerable.Range(0, Rows).Select(row => RocksFolder.Row(row, Size)).ToList();
        _folder.Fill(Rows, Size);
        Assert.InRange(_folder.Rows().Length, Rows * Size / 2, Rows * Size * 9 / 10);
        _folder.Damage(rows[700]);

        using var table = _folder.Open(checkBelow: long.MaxValue);

        var lost = rows.FindAll(row => !RocksFolder.IsFound(table, row));
        Assert.Contains(rows[700], lost);
        Assert.InRange(lost.Count, 1, 4096 / Size);
        Assert.Single(_folder.SetAside);
    }

    [Theory, InGate]
    [InlineData("on", "off")]
    [InlineData("off", "on")]
    public async Task The_setting_decides_how_tables_are_written_and_both_kinds_are_read(string first, string second)
    {
        var data = Path.GetDirectoryName(_folder.State)!;
        await using (var node = await PreparedFolders.Start(
            data, $"kv.storage.compression={first}", "kv.shutdown.flush-timeout=1m"))
        {
            using var writer = PreparedFolders.ClientOf(node);
            await PreparedFolders.PutAll(writer);
        }

        var values = PreparedFolders.AllKeys.Sum(key => PreparedFolders.ValueOf(key).Length);
        Assert.Equal(first == "on", _folder.Rows().Length < values / 2);

        await using var again = await PreparedFolders.Start(data, $"kv.storage.compression={second}");
        using var reader = PreparedFolders.ClientOf(again);
        foreach (var key in PreparedFolders.AllKeys)
            Assert.Equal(PreparedFolders.ValueOf(key), await reader.GetStringAsync($"/v0/entity?id={key}"));
    }
}
