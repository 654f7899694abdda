namespace KvCluster.Tests.Languages;

/// <summary>The code of docs/use/other-languages.md. Its last example, and only that, has a generated client.</summary>
internal static class LanguagesPage
{
    private static readonly string[][] Blocks = new RecipePage("other-languages.md").Blocks;

    public static string GeneratedExample => Blocks[^2][1];

    public static string GeneratedOutput => Blocks[^1][1];

    public static string Output => string.Concat(In("text"));

    /// <summary>They get keys of their own, since the tests share a ring.</summary>
    public static string Examples =>
        string.Concat(In("python")).Replace("demo/", "demo/python/", StringComparison.Ordinal);

    /// <summary>The block that defines <c>send</c>.</summary>
    public static string Send => In("python").First();

    /// <summary>A function without the loop that shows its use.</summary>
    public static string Function(string name) =>
        In("python").Single(block => block.StartsWith($"def {name}(", StringComparison.Ordinal)).Split("\nfor ")[0];

    private static IEnumerable<string> In(string language) =>
        Blocks[..^2].Where(block => block[0] == language).Select(block => block[1]);
}
