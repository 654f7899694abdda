namespace KvCluster.Tests.Languages;

/// <summary>The code of docs/use/other-languages.md. Its last example, and only that, has a generated client.</summary>
internal static class LanguagesPage
{
    private static readonly string[][] Blocks = new RecipePage("other-languages.md").Blocks;

    public static string GeneratedExample => Blocks[^2][1];

    public static string GeneratedOutput => Blocks[^1][1];

    /// <summary>The same in both languages.</summary>
    public static string Output => string.Concat(In("text"));

    /// <summary>Each language gets keys of its own, since the tests share a ring.</summary>
    public static string Examples(string language) =>
        string.Concat(In(language)).Replace("demo/", $"demo/{language}/", StringComparison.Ordinal);

    /// <summary>The block that defines <c>send</c>.</summary>
    public static string Send(string language) => In(language).First();

    private static IEnumerable<string> In(string language) =>
        Blocks[..^2].Where(block => block[0] == language).Select(block => block[1]);
}
