using System.Text.RegularExpressions;

namespace KvCommands.Tests.Bulk;

public sealed class RoundTripTests
{
    private static readonly string[] Pieces =
    [
        "=", "+", "-", "@", "\t", "\r", "\n", "\r\n", ";", ",", "\"", "'", " ", "%", "%41", "\\", "\0", "\u001B",
        "\u007F", "\u009B", "\uFEFF", "\uFFFD", "\uFFFF", "\u2028", "\u202E", "\uFF1D", "é", "😀",
        "a", "key", "value", "{", "}",
    ];

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 2)]
    public void What_export_writes_comes_back_byte_for_byte_and_holds_no_control_character(bool csv, int seed)
    {
        var entries = Entries(seed);
        var file = Write(csv ? FileFormat.Csv : FileFormat.Jsonl, entries);

        Assert.Equal(
            entries.Select(entry => (entry.Key, Convert.ToHexString(entry.Value), entry.ExpiresAt, (string?)null)),
            Inputs.Read(new MemoryStream(file))
                .Select(item => (item.Key, Convert.ToHexString(item.Value), item.ExpiresAt, item.Problem)));
        Assert.DoesNotContain(Encoding.UTF8.GetString(file), c => char.IsControl(c) && c != '\n');
    }

    [Fact]
    public void What_list_prints_as_json_comes_back_byte_for_byte()
    {
        var entries = Entries(seed: 4);

        var read = Inputs.Read(string.Join('\n', entries.Select(entry => Row.Of(entry).ToLine(asJson: true))));

        Assert.Equal(
            entries.Select(entry => (entry.Key, Convert.ToHexString(entry.Value), entry.ExpiresAt, (string?)null)),
            read.Select(item => (item.Key, Convert.ToHexString(item.Value), item.ExpiresAt, item.Problem)));
    }

    [Fact]
    public void No_cell_begins_a_formula_however_a_spreadsheet_splits_the_lines()
    {
        var file = Encoding.UTF8.GetString(Write(FileFormat.Csv, Entries(seed: 3)));

        var byCommas = Regex.Matches(file, "(\"(\"\"|[^\"])*\"|[^,\n]*)[,\n]")
            .Select(cell => cell.Value is ['"', .. var rest] ? rest : cell.Value);
        var byOthers = file.Split(';', '\t', '\r', '\n').Select(cell => cell is ['"', .. var rest] ? rest : cell);
        Assert.DoesNotContain(byCommas.Concat(byOthers), cell => cell.TrimStart() is ['=' or '+' or '-' or '@', ..]);
        Assert.Contains(",%2B", file);
    }

    [Fact]
    public void Plain_entries_stay_readable()
    {
        KvEntry[] entries =
            [new("a", "50% é"u8.ToArray(), default, DateTimeOffset.UnixEpoch), new("=b", [0xF8, 0], default)];

        Assert.Equal(
            "key,value,expiresAt,encoding\na,50% é,1970-01-01T00:00:00.000Z,\n%3Db,%2BAA=,,percent base64\n",
            Encoding.UTF8.GetString(Write(FileFormat.Csv, entries)));
        Assert.Equal(
            """
            {"key":"a","value":"50% é","expiresAt":"1970-01-01T00:00:00.000Z"}
            {"key":"=b","valueBase64":"+AA="}

            """,
            Encoding.UTF8.GetString(Write(FileFormat.Jsonl, entries)));
    }

    private static KvEntry[] Entries(int seed)
    {
        var random = new Random(seed);
        return [.. Enumerable.Range(0, 10_000).Select(i => new KvEntry(
            Text(least: 1),
            i % 3 == 0 ? [.. Enumerable.Range(0, random.Next(9)).Select(_ => (byte)random.Next(256))]
                : Encoding.UTF8.GetBytes(Text(least: 0)),
            default,
            i % 4 == 0 ? DateTimeOffset.FromUnixTimeMilliseconds(random.NextInt64(253_402_300_800_000)) : null))];

        string Text(int least) => string.Concat(random.GetItems(Pieces, random.Next(least, 5)));
    }

    private static byte[] Write(FileFormat format, KvEntry[] entries)
    {
        using var writer = EntryWriter.For(format);
        writer.WriteHeader();
        Array.ForEach(entries, writer.Write);
        return writer.Lines.ToArray();
    }
}
