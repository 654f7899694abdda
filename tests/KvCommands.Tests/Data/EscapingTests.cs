namespace KvCommands.Tests.Data;

public sealed class EscapingTests
{
    [Theory]
    [InlineData("", "", "")]
    [InlineData("61 c3a9 f09f9880", "a\u00e9\U0001F600", "a\u00e9\U0001F600")]
    [InlineData("61 5c 0a 09 0d 62", @"a\\\n\t\rb", "a\\\n\t\\rb")]
    [InlineData("00 1f 20 7e 7f c29f c2a0", "\\x00\\x1f ~\\x7f\\u009f\u00a0", "\\x00\\x1f ~\\x7f\\u009f\u00a0")]
    [InlineData("ff 61 c3 1b eda080 e282", @"\xffa\xc3\x1b\xed\xa0\x80\xe2\x82", @"\xffa\xc3\x1b\xed\xa0\x80\xe2\x82")]
    public void Controls_and_bytes_that_are_not_text_are_written_out(string hex, string field, string page)
    {
        var bytes = Convert.FromHexString(hex.Replace(" ", "", StringComparison.Ordinal));

        Assert.Equal((field, page), (Escaping.Field(bytes), Escaping.Page(bytes)));
    }

    [Fact]
    public void Beyond_Latin_1_only_separators_and_marks_of_direction_are_written_out()
    {
        var escaped = Enumerable.Range(0x100, 0x3000).Select(code => $"{(char)code}")
            .Where(text => Escaping.Field(text) != text);

        Assert.Equal(
            @"\u061c\u200e\u200f\u2028\u2029\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069",
            Escaping.Field(string.Concat(escaped)));
    }

    [Theory]
    [InlineData("\"a\\n\u00e9\"", "\"a\\n\u00e9\"")]
    [InlineData("\"\u007f\\\\\u202eb\"", "\"\\u007f\\\\\\u202eb\"")]
    public void Json_keeps_its_own_escapes(string json, string expected) => Assert.Equal(expected, Escaping.Json(json));
}
