using System.Text;
using KvMessages.Access;
using KvNode.Access;
using KvNode.Settings.Hocon;

namespace KvNode.Tests.Access;

public sealed class AccessFileTests
{
    private static readonly string First = ApiKeyTable.HashOf("first"), Second = ApiKeyTable.HashOf("second");

    [Theory]
    [InlineData("SECRET", "syntax error")]
    [InlineData("b { SECRET }", "syntax error")]
    [InlineData("b { sha256 = HASH", "syntax error")]
    [InlineData("b = SECRET", "expected an entry")]
    [InlineData("a.admin = true", "expected an entry")]
    [InlineData("SECRET { sha256 = HASH }", "the name of an API key")]
    [InlineData("b { sha256 = SECRET }", "sha256 must be 64")]
    [InlineData("b { sha256 = EMPTY }", "sha256 is the hash of an empty key")]
    [InlineData("b { admin = true }", "the entry has no sha256")]
    [InlineData("b { sha256 = HASH, SECRET = true }", "unknown field")]
    [InlineData("b { sha256 = HASH, admin = SECRET }", "admin must be true or false")]
    [InlineData("b { sha256 = HASH, admin = false, admin = true }", "admin must be set only once")]
    [InlineData("b { sha256 = HASH, read += [a] }", "read must be set only once")]
    [InlineData("b { sha256 = HASH, read = SECRET }", "read must be a list")]
    [InlineData("b { sha256 = HASH, write = [\"a\" \"b\"] }", "write must be a list")]
    [InlineData("b { sha256 = HASH, read = [\"\\ud800\"] }", "a prefix must be valid Unicode")]
    [InlineData("b { sha256 = HASH, read = [${?SECRET}] }", "substitutions are not allowed")]
    [InlineData("include \"SECRET\"", "includes are not allowed")]
    [InlineData("a { sha256 = HASH }", "an earlier entry has the same name")]
    [InlineData("b { sha256 = FIRST }", "an earlier entry has the same sha256")]
    [InlineData("b { sha256 = e00000000020300101000000SHORT }", "an earlier entry has the same sha256")]
    [InlineData("b { sha256 = e00000000020300230000000SHORT }", "in sha256, e000000000 must be followed by")]
    [InlineData("b { sha256 = HASH, expires = SECRET }", "the expiry is part of sha256")]
    public void A_fault_is_named_by_its_line_without_quoting_it(string line, string fault)
    {
        var secret = new string('s', 43);
        line = line.Replace("SECRET", secret).Replace("HASH", Second).Replace("FIRST", First.ToUpperInvariant())
            .Replace("EMPTY", ApiKeyTable.HashOf("")).Replace("SHORT", First[..40]);

        var message = Assert.Throws<SettingsException>(() => Parse($"a {{ sha256 = {First} }}\n{line}")).Message;

        Assert.StartsWith($"access.conf, line 2: {fault}", message);
        Assert.DoesNotContain(secret, message);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void A_file_may_have_a_byte_order_mark_and_Windows_line_endings(string encoding)
    {
        var text = $"\uFEFF# keys\r\nshop = {{\r\n sha256: {First}\r\n read = [\r\n  \"é/\", b/ # two\r\n ]\r\n}}\r\n";

        var entry = Assert.Single(Parse(text, Encoding.GetEncoding(encoding)));

        Assert.Equal($"shop {{ sha256 = \"{First}\", read = [\"é/\", \"b/\"] }}", AccessFile.Format(entry));
    }

    [Theory]
    [InlineData("shop")]
    [InlineData("include")]
    [InlineData(".a..b")]
    public void Any_prefix_is_read_back_as_it_was_written(string name)
    {
        var characters = Enumerable.Range(0, 0x10100).Where(Rune.IsValid).Select(char.ConvertFromUtf32);
        var entry = new AccessEntry(name, First)
        {
            Read = [.. characters.Chunk(200).Select(chunk => string.Concat(chunk))],
            Write = ["", " ", "\"\"", "${HOME}", "\\", "null", "a\r\nb", "\"], admin = true } #"],
            Monitor = true,
        };

        var read = Assert.Single(Parse(AccessFile.Format(entry)));

        Assert.Equal(entry.Read, read.Read, StringComparer.Ordinal);
        Assert.Equal(entry.Write, read.Write, StringComparer.Ordinal);
        Assert.Equal((name, true, false), (read.Name, read.Monitor, read.Admin));
    }

    [Fact]
    public void An_expiry_is_stored_in_UTC_within_the_64_digits_that_older_releases_read()
    {
        var expires = new DateTimeOffset(2030, 4, 2, 19, 10, 5, TimeSpan.FromHours(2));

        var line = AccessFile.Format(new("ci", First) { Expires = expires });

        Assert.Equal($"ci {{ sha256 = \"e00000000020300402171005{First[..40]}\" }}", line);
        Assert.Equal(expires, Assert.Single(Parse(line)).Expires);
        Assert.Throws<SettingsException>(() => Parse($"{line}\npermanent {{ sha256 = {First} }}"));
    }

    [Fact]
    public void Removing_an_entry_keeps_the_rest_and_leaves_a_valid_file()
    {
        var (a, b) = ($"a {{\n sha256 = {First}, read = [\"}}\"] # }}\n}}\n", $"b {{ sha256 = {Second} }}\n");

        Assert.Equal($"# keys\n{b}", AccessFile.Without($"# keys\n{a}{b}", "a"));
        Assert.Equal(a, AccessFile.Without(a + b, "b"));
        Assert.Empty(Parse(AccessFile.Without(a, "a")));
    }

    private static IReadOnlyList<AccessEntry> Parse(string text, Encoding? encoding = null) =>
        AccessFile.Parse(ConfigFile.Decode("access.conf", (encoding ?? Encoding.UTF8).GetBytes(text)));
}
