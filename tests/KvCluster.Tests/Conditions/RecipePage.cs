namespace KvCluster.Tests.Conditions;

/// <summary>
/// A page of docs/use with recipes. A block of bash that a block of text follows is an example with its output; the
/// other blocks define functions.
/// </summary>
internal sealed class RecipePage(string name)
{
    /// <summary>The language and the text of each.</summary>
    public string[][] Blocks { get; } =
    [
        .. File.ReadAllText(Path.Combine(Repository.Root, "docs/use", name)).Split("```")
            .Where((_, i) => i % 2 == 1)
            .Select(block => block.Split('\n', 2)),
    ];

    public string Functions => string.Concat(Blocks.Index()
        .Where(block => block.Item[0] == "bash" && Blocks.ElementAtOrDefault(block.Index + 1)?[0] != "text")
        .Select(block => block.Item[1]));

    /// <returns>What it has printed, errors included.</returns>
    public static async Task<string> Run(SharedRing ring, string script)
    {
        var environment = new Dictionary<string, string>
        {
            ["KV"] = $"http://{ring.Cluster[0].Url.Authority}",
            ["no_proxy"] = "*",
        };
        using var shell = new ChildProcess(["-c", script], environment, "bash");
        await shell.WaitForExit(TimeSpan.FromSeconds(60));
        return shell.Output;
    }

    public string All(string language) =>
        string.Concat(Blocks.Where(block => block[0] == language).Select(block => block[1]));
}
