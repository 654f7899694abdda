using System.Globalization;
using System.Text.RegularExpressions;

namespace KvCluster.Tests.Tutorial;

/// <summary>The blocks of docs/tutorial.md, with free ports in place of the page's.</summary>
internal static class TutorialPage
{
    /// <summary>The first digits of the page's ports. The last digit is the node's number.</summary>
    private static readonly string[] PortPrefixes = ["808", "405", "911"];

    public static IReadOnlyList<Step> Read()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs", "tutorial.md"));
        var prefixes = PortPrefixes.ToDictionary(prefix => prefix, _ => FreePrefix());
        page = Regex.Replace(page, $@"\b({string.Join('|', PortPrefixes)})(?=\d\b|\$)", port => prefixes[port.Value]);

        List<Step> steps = [];
        foreach (var block in page.Split("```").Where((_, i) => i % 2 == 1).Select(block => block.Split('\n', 2)))
        {
            if (block[0] == "bash")
                steps.Add(new Step(block[1], Output: null));
            else if (block[0] == "text" && steps is [.., { Output: null } last])
                steps[^1] = last with { Output = block[1] };
            else
                Assert.Fail($"This block is neither bash nor the output of the block before it:\n{block[1]}");
        }

        return steps;
    }

    private static string FreePrefix() => (FreePorts.NextTen() / 10).ToString(CultureInfo.InvariantCulture);

    /// <param name="Output">Null if the page does not show it.</param>
    internal sealed record Step(string Commands, string? Output);
}
