using System.Text.Json;

namespace KvCluster.Tests.Monitoring;

internal static class Promtool
{
    /// <summary>Asserts that <c>promtool VERB rules</c> accepts the document, written as JSON.</summary>
    public static async Task Accepts(string verb, object document)
    {
        using var folder = new TestFolder();
        var file = Path.Combine(folder.Path, "document.yml");
        await File.WriteAllTextAsync(file, JsonSerializer.Serialize(document));
        using var promtool = new ChildProcess([verb, "rules", file], program: "promtool");

        await promtool.WaitForExit(Eventually.Patience);

        Assert.True(promtool.ExitCode == 0, promtool.Output);
    }
}
