using System.IO.Compression;

namespace KvCommands.Tests.Snapshots;

/// <summary>How the lines of a part are written, compressed and parsed.</summary>
public sealed class PartTests
{
    [Theory]
    [InlineData(0, 0.01)]
    [InlineData(1 << 20, 0.3)]
    [InlineData(3 << 20, 0.76)]
    public void A_part_shrinks_however_much_of_its_start_is_random(int randomLength, double share)
    {
        var random = new byte[randomLength / 4 * 3];
        new Random(1).NextBytes(random);
        var text = Convert.ToBase64String(random).PadRight(3 << 20, 'v');
        using var buffer = new PartBuffer(capacity: 100);
        buffer.Write("an earlier part"u8);
        buffer.Pack();

        buffer.Write(Encoding.UTF8.GetBytes(text));
        var packed = buffer.Pack().ToArray();

        using var lines = new StreamReader(new GZipStream(new MemoryStream(packed), CompressionMode.Decompress));
        Assert.Equal(text, lines.ReadToEnd());
        Assert.InRange((double)packed.Length / text.Length, 0, share);
    }

    [Fact]
    public void Every_character_comes_back_and_only_control_characters_need_Base64()
    {
        Rune[] runes = [.. Enumerable.Range(0, 0x10100).Where(Rune.IsValid).Select(code => new Rune(code))];
        var lines = new MemoryStream();
        using var writer = new JsonRowWriter(lines, Cells.AsText, Cells.Time);
        foreach (var rune in runes)
        {
            var value = Encoding.UTF8.GetBytes($"{rune}");
            Assert.Equal(Rune.IsControl(rune) && rune.Value is not ('\t' or '\r' or '\n'), Cells.AsText(value) is null);
            writer.Write(new Row($"{rune}", Version: null, null, value));
            lines.Write("\n"u8);
        }

        Assert.Equal(
            runes.Select(rune => $"{rune}={rune}"),
            Parse(lines.ToArray()).Select(item => $"{item.Key}={Encoding.UTF8.GetString(item.Value)}"));
    }

    [Theory]
    [InlineData("\n", "not one JSON object")]
    [InlineData("[]", "not one JSON object")]
    [InlineData("""{"key":"a"}""", "with a key and a value")]
    [InlineData("""{"key":"a","value":"b" """, "not one JSON object")]
    [InlineData("""{"key":"a","value":"b"}{}""", "not one JSON object")]
    [InlineData("""{"key":"","value":"b"}""", "key is empty")]
    [InlineData("""{"key":"a","value":null}""", "'value' must be a string")]
    [InlineData("""{"key":"a","value":"b","valueBase64":""}""", "'valueBase64' is unknown or repeated")]
    [InlineData("""{"key":"a","value":"b","ttl":"1"}""", "'ttl' is unknown")]
    [InlineData("""{"key":"a","valueBase64":"?"}""", "Base64")]
    [InlineData("""{"key":"a","value":"\ud800"}""", "not valid Unicode")]
    [InlineData("""{"key":"a","value":"é"}""", "not valid Unicode")]
    [InlineData("""{"key":"a","value":"b","expiresAt":"2030-01-01"}""", "with a zone")]
    public void A_line_that_no_save_writes_is_bad(string latin1, string problem) =>
        Assert.Contains(problem, Assert.Single(Parse(Encoding.Latin1.GetBytes(latin1))).Problem);

    [Theory]
    [InlineData(101)]
    [InlineData(1 << 20)]
    public void A_line_beyond_the_manifests_longest_is_bad(int length) =>
        Assert.Contains("longer than the 100 bytes", Assert.Single(Parse(new byte[length])).Problem);

    private static List<Item> Parse(byte[] lines) => [.. new PartLines(new MemoryStream(lines), 100).Items()];
}
