using KvMessages.Admin;
using KvMessages.Sampling;

namespace KvNode.Admin.Top;

/// <summary>The load of a ring: the samples of its nodes, merged.</summary>
/// <param name="Answers">One for each node, whether or not it has taken a sample.</param>
/// <param name="Keys">The one with the most work first; likewise the clients.</param>
/// <param name="Watches">As <see cref="LoadSample.Watches"/>, the largest client first.</param>
internal sealed record TopReport(
    int Seconds, IReadOnlyList<NodeLoad> Answers, LoadCounts Total, IReadOnlyList<LoadRow> Keys,
    IReadOnlyList<LoadRow> Clients, IReadOnlyList<LoadRow> Watches)
{
    public const int UsualLimit = 10;

    public IEnumerable<string> Sampled => Answers.Where(one => one.Sample is not null).Select(one => one.Node);

    public IEnumerable<NodeLoad> Missing => Answers.Where(one => one.Sample is null);

    /// <param name="limit">The most keys to name, and the most clients.</param>
    public static TopReport Of(int seconds, int limit, IReadOnlyList<NodeLoad> answers)
    {
        var samples = answers.Select(one => one.Sample).OfType<LoadSample>().ToList();
        return new TopReport(
            seconds, answers, samples.Aggregate(default(LoadCounts), (sum, sample) => sum.Plus(sample.Total)),
            Busiest(sample => sample.Keys), Busiest(sample => sample.Clients), Busiest(sample => sample.Watches));

        LoadRow[] Busiest(Func<LoadSample, Ranking> ranking) =>
            [.. Ranking.Merge([.. samples.Select(ranking)]).Rows.Take(limit)];
    }
}

/// <summary>A node's sample, or the reason why there is none.</summary>
internal sealed record NodeLoad(string Node, LoadSample? Sample, string? Reason)
{
    public static NodeLoad Of(string node, NodeReport report) => report.Load is { IsDeclined: false } sample
        ? new NodeLoad(node, sample, Reason: null)
        : Without(node, $"it is taking {LoadTap.MaxSamples} other samples; try again in {LoadSample.MaxSeconds} s");

    public static NodeLoad Without(string node, string reason) => new(node, Sample: null, reason);
}
