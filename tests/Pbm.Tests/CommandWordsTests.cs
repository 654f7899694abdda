namespace Pbm.Tests;

public sealed class CommandWordsTests
{
    [Theory]
    [InlineData("", "")]
    [InlineData("  cluster \t show ", "cluster|show")]
    [InlineData("kv get \"a b\"", "kv|get|a b")]
    [InlineData("kv get 'a \"b\"'", "kv|get|a \"b\"")]
    [InlineData("kv get \"say \\\"hello\\\"\"", "kv|get|say \"hello\"")]
    [InlineData("kv get \"it's\" now", "kv|get|it's|now")]
    [InlineData("kv get \"\"", "kv|get|")]
    [InlineData("a\"b c\"d", "ab cd")]
    [InlineData("C:\\data \"C:\\new data\\\\\"", "C:\\data|C:\\new data\\")]
    public void Words_are_split_at_whitespace_outside_quotes(string line, string words) =>
        Assert.Equal(words.Length == 0 ? [] : words.Split('|'), CommandWords.Split(line)!);

    [Theory]
    [InlineData("kv get \"a")]
    [InlineData("kv get 'a")]
    [InlineData("kv get \"a\\\"")]
    public void A_line_with_an_unclosed_quote_is_rejected(string line) => Assert.Null(CommandWords.Split(line));

    [Fact]
    public void A_long_line_takes_no_time() =>
        Assert.Null(CommandWords.Split(string.Concat(Enumerable.Repeat("a\\\" b ", 20_001))));
}
