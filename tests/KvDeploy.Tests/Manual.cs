using System.Text.RegularExpressions;

namespace KvDeploy.Tests;

/// <summary>Takes commands from the pages under <c>docs/</c>, so that tests run what readers copy.</summary>
internal static class Manual
{
    /// <summary>The first shell block after a heading.</summary>
    /// <param name="skip">How many blocks to pass over.</param>
    public static string Commands(string page, string heading, int skip = 0)
    {
        var text = File.ReadAllText(Path.Combine(Repository.Root, "docs", page));
        var block = Regex.Match(
            text, $"# {heading}\n(?:.*?```sh\n){{{skip + 1}}}(.*?)```", RegexOptions.Singleline);
        Assert.True(block.Success, $"{page} has no commands under '{heading}'");
        return block.Groups[1].Value;
    }
}
