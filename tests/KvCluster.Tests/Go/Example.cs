namespace KvCluster.Tests.Go;

/// <summary>The program in docs/use/go.md.</summary>
internal static class Example
{
    private const string Gap = "\t// The other examples go here.\n";

    /// <summary>The page's first block is a whole program, with a gap for the other blocks.</summary>
    public static string Source
    {
        get
        {
            var blocks = UserModule.Page.Blocks.Where(block => block[0] == "go").Select(block => block[1]).ToList();
            Assert.Contains(Gap, blocks[0], StringComparison.Ordinal);
            return blocks[0].Replace(Gap, string.Concat(blocks.Skip(1)), StringComparison.Ordinal);
        }
    }
}
