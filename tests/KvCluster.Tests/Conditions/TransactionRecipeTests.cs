using System.Text.RegularExpressions;

namespace KvCluster.Tests.Conditions;

/// <summary>Runs docs/use/transactions.md.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.Curl)]
public sealed class TransactionRecipeTests(SharedRing ring)
{
    private static readonly RecipePage Basics = new("recipes.md");
    private static readonly RecipePage Page = new("transactions.md");

    [Fact]
    public async Task Each_example_prints_what_the_page_says()
    {
        Assert.Equal(8, Page.Blocks.Count(block => block[0] == "text"));

        var printed = await RecipePage.Run(ring, Basics.Functions + Page.All("bash"));

        Assert.Equal(Comparable(Page.All("text")), Comparable(printed));

        // Versions differ from run to run, and the page breaks the lines of JSON.
        static string Comparable(string text) => Regex.Replace(text, @"[0-9a-f]{16}|(?<=[,}\[\]])\s+", "");
    }

    [Theory]
    [InlineData(
        "kv PUT rich -d 5; kv PUT poor -d 0; for i in {1..4}; do transfer rich poor 2 & done; wait; "
        + "kv GET rich; echo $body; kv GET poor; echo $body",
        "1\n4")]
    [InlineData(
        "kv PUT shelf/pot -d 3; kv PUT shelf/lid -d 2; for i in {1..4}; do order set-$i pot:1 lid:1 & done; wait; "
        + "kv GET shelf/pot; echo $body; kv GET shelf/lid; echo $body",
        "1\n0")]
    [InlineData("for i in {1..4}; do register rival-$i one@example.com && echo mine & done; wait", "mine")]
    public async Task Rivals_keep_to_a_recipe_s_rule(string script, string printed) =>
        Assert.Equal(printed + "\n", await RecipePage.Run(ring, Basics.Functions + Page.Functions + script));

    [Fact]
    public async Task A_rename_keeps_text_that_JSON_must_escape()
    {
        const string Text = "\"a\" \\n & b\n\tc";
        const string Script = $"kv PUT odd --data-raw '{Text}'; rename_key odd odder; kv GET odder; echo \"$body\"";

        Assert.Equal(Text + "\n", await RecipePage.Run(ring, Basics.Functions + Page.Functions + Script));
    }

    [Theory]
    [InlineData("binary", @"a\0b\xff", "YQBi/w==")]
    [InlineData("empty", "", "")]
    public async Task A_rename_keeps_any_bytes_and_adds_no_expiry(string key, string bytes, string base64)
    {
        var script = $"kv PUT {key} --data-binary @- < <(printf '{bytes}'); rename_key {key} {key}+new; "
            + $"read_entry {key}+new; echo \"$value $ttl\"";

        Assert.Equal($"{base64} 0\n", await RecipePage.Run(ring, Basics.Functions + Page.Functions + script));
    }
}
