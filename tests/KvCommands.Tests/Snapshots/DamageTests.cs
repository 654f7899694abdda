using System.IO.Compression;

namespace KvCommands.Tests.Snapshots;

public sealed class DamageTests : SnapshotTest
{
    private const string LastPart = "00003.jsonl.gz";

    [Theory]
    [InlineData("is missing")]
    [InlineData("is cut off")]
    [InlineData("is too long")]
    [InlineData("is damaged")]
    public async Task A_bad_file_is_named_before_the_first_write_and_spoils_only_its_own_keys(string fault)
    {
        var path = Store.PathOf((await Save()).Id, LastPart);
        var bytes = File.ReadAllBytes(path);
        bytes[100] ^= 1;
        Array.Resize(ref bytes, bytes.Length + fault switch { "is cut off" => -1, "is too long" => 1, _ => 0 });
        File.WriteAllBytes(path, bytes);
        if (fault == "is missing")
            File.Delete(path);

        await AssertRefused($"{path} {fault}");
        Assert.Equal(fault == "is damaged", Catalog.List()[0].Status == SnapshotStatus.Complete);
        Assert.Equal(1000, (await Restore(new("k1"))).Written);
    }

    [Fact]
    public async Task Pruning_names_a_damaged_snapshot_that_it_keeps()
    {
        var damaged = (await Save()).Id;
        File.Delete(Store.PathOf(damaged, LastPart));

        await Save(keep: 2);

        Assert.Contains($"Keeping {damaged}, which is damaged", Said.ToString());
    }

    [Theory]
    [InlineData("x \" z", "has a bad line. Line 2")]
    [InlineData("x z", "has only 2 of 3 entries")]
    [InlineData("x y z zz", "has more than the 3 entries")]
    [InlineData("w y z", "has the unexpected key 'w' in line 1")]
    [InlineData("x x z", "has the unexpected key 'x' in line 2")]
    [InlineData("x y zz", "ends with the unexpected key 'zz'")]
    public async Task Wrong_lines_are_named_even_if_the_checksum_fits(string keys, string fault)
    {
        var packed = new MemoryStream();
        using (var lines = new GZipStream(packed, CompressionMode.Compress))
        {
            foreach (var key in keys.Split(' '))
                lines.Write(Encoding.UTF8.GetBytes($$"""{"key":"{{key}}","value":""}""" + "\n"));
        }

        ReplaceLastPart(await Save(), packed.ToArray());

        await AssertFoundByParsing($"{LastPart} {fault}");
    }

    [Fact]
    public async Task A_part_that_is_not_compressed_is_named()
    {
        ReplaceLastPart(await Save(), "plain text"u8.ToArray());

        await AssertFoundByParsing($"{LastPart} is not text compressed with gzip");
    }

    [Fact]
    public async Task A_damaged_manifest_does_not_bring_back_an_older_snapshot()
    {
        await Save();
        var path = Store.PathOf((await Save()).Id, SnapshotNames.Manifest);
        File.WriteAllText(path, "{");

        Assert.Contains($"{path} is damaged", (await Assert.ThrowsAsync<CommandFailure>(() => Restore())).Message);
        Assert.Empty(Target.Puts);
    }

    private void ReplaceLastPart(SnapshotReader saved, byte[] content)
    {
        var last = new SnapshotPart(LastPart, "x", "z", 3, content.Length, SnapshotPart.ChecksumOf(content));
        SnapshotPart[] parts = [.. saved.Manifest.Parts.Take(2), last];
        var manifest = saved.Manifest with { Parts = parts, Entries = parts.Sum(part => part.Entries) };
        Store.Write(saved.Id, LastPart, content);
        Store.Write(saved.Id, SnapshotNames.Manifest, manifest.ToJson());
    }

    private async Task AssertFoundByParsing(string message)
    {
        var snapshot = Catalog.ReaderOf(Catalog.Choose(null, Said.WriteLine));
        Assert.Throws<InvalidDataException>(() => snapshot.Verify("", new(Said, false, Time)));
        Assert.Contains(message, Said.ToString());
        Assert.Contains(message, (await Assert.ThrowsAsync<InvalidDataException>(() => Restore())).Message);
    }

    private async Task AssertRefused(string message)
    {
        await Assert.ThrowsAsync<InvalidDataException>(() => Restore());
        Assert.Contains(message, Said.ToString());
        Assert.Empty(Target.Puts);
    }
}
