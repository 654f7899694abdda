using System.Text.RegularExpressions;
using KvNode.Settings;

namespace KvManual.Tests;

/// <summary>The prose quotes a default as "2 s (`kv.some.key`)" or as "`kv.some.key` (2 s)".</summary>
public sealed class QuotedDefaultsTests
{
    private const string Amount = @"\b(?<number>\d[\d,.]*)(\s(?<unit>[KMG]iB|ms|s|m|h|d)(inutes|ours|ays|/s)?)?";
    private const string Key = @"`(?<key>kv\.[a-z.-]+)`";

    [Fact]
    public void The_manual_quotes_the_defaults_of_the_reference()
    {
        var quotes = (
            from file in Directory.EnumerateFiles(Repository.PathOf("docs"), "*.md", SearchOption.AllDirectories)
            from quote in Regex.Matches(File.ReadAllText(file), $@"{Amount}\s\({Key}\)|{Key}\s\({Amount}\)")
            let key = quote.Groups["key"].Value
            let quoted = quote.Groups["number"].Value.Replace(",", "") + quote.Groups["unit"].Value
            select (File: file, Key: key, Quoted: quoted, Actual: ConfigLayers.Reference.GetString(key))).ToList();

        Assert.NotEmpty(quotes);
        Assert.All(quotes, quote => Assert.True(
            quote.Quoted == quote.Actual,
            $"{quote.File} gives {quote.Key} as {quote.Quoted}, but its default is {quote.Actual ?? "missing"}"));
    }
}
