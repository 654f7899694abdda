using KvNode.Storage;

namespace KvNode.Tests.Storage.Rocks;

public sealed class ManifestCheckTests : IDisposable
{
    private const int BlockSize = 32 << 10;
    private const int HeaderSize = 7;

    private readonly RocksFolder _folder = new();

    private string Manifest => Directory.GetFiles(_folder.State, "MANIFEST-*").Single();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void No_wrong_type_of_a_record_opens_or_hangs()
    {
        _folder.Fill(10);
        var bytes = File.ReadAllBytes(Manifest);
        var second = HeaderSize + BitConverter.ToUInt16(bytes, 4);
        foreach (var type in Enumerable.Range(0, 256).Where(type => type != 1))
        {
            bytes[second + HeaderSize - 1] = (byte)type;
            File.WriteAllBytes(Manifest, bytes);

            Assert.Throws<TableDamagedException>(() => _folder.Open());
        }
    }

    [Fact]
    public void A_manifest_of_several_blocks_opens_and_is_checked_to_its_end()
    {
        using (var table = _folder.Open())
        {
            for (var row = 0; new FileInfo(Manifest).Length < BlockSize + HeaderSize; row++)
            {
                table.Apply([RocksFolder.Row(row)], row + 1);
                table.Flush();
            }

            using var killed = _folder.Killed();
            killed.Open().Dispose();
        }

        var bytes = File.ReadAllBytes(Manifest);
        bytes[BlockSize + HeaderSize - 1] = 5;
        File.WriteAllBytes(Manifest, bytes);

        Assert.Contains($"byte {BlockSize} of", Assert.Throws<TableDamagedException>(() => _folder.Open()).Message);
    }
}
