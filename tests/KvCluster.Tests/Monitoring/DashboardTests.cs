using System.Text.RegularExpressions;

namespace KvCluster.Tests.Monitoring;

public sealed class DashboardTests
{
    private const string OneRing = "{job=\"kv\",cluster=\"$cluster\",namespace=\"$namespace\",service=\"$service\"";

    private static readonly JsonNode Dashboard =
        JsonNode.Parse(File.ReadAllText(Repository.PathOf("docs/monitoring/kv-dashboard.json")))!;

    private static IEnumerable<string> Queries => Dashboard["panels"]!.AsArray()
        .SelectMany(panel => panel!["targets"]?.AsArray() ?? []).Select(target => (string)target!["expr"]!);

    [Fact]
    public void Every_metric_is_read_from_the_chosen_ring()
    {
        var selectors = Regex.Matches(string.Join('\n', Queries), @"\b(up\b|(kv|http_server|process|dotnet)_)[^ )]*");

        Assert.NotEmpty(selectors);
        Assert.All(selectors, selector => Assert.Contains(OneRing, selector.Value, StringComparison.Ordinal));
    }

    [Fact, Needs(Need.Promtool)]
    public Task Every_query_parses()
    {
        var ofVariables = Dashboard["templating"]!["list"]!.AsArray()
            .Where(variable => (string?)variable!["type"] == "query")
            .Select(variable => Regex.Match((string)variable!["query"]!, @"(?<=^label_values\().*}").Value);
        var rules = Queries.Concat(ofVariables).Select((query, index) => new
        {
            record = $"query{index}",
            expr = query.Replace("$__rate_interval", "1m", StringComparison.Ordinal),
        });

        return Promtool.Accepts("check", new { groups = new[] { new { name = "dashboard", rules } } });
    }
}
