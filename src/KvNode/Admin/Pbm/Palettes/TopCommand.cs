using System.CommandLine;
using KvMessages.Sampling;
using KvNode.Admin.Top;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary><c>kv top</c>. It shows keys whatever their prefix, so it needs the role admin.</summary>
internal sealed class TopCommand(RingSampling sampling)
{
    /// <summary>How much longer than for a report the command waits for a node.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(4);

    private const int UsualSeconds = 5;
    private const int MaxLimit = 100;

    private readonly Option<int?> _seconds =
        CountOption.Of("--seconds", "how long to sample", UsualSeconds, LoadSample.MaxSeconds);

    private readonly Option<int?> _limit =
        CountOption.Of("--limit", "how many keys and clients to show", TopReport.UsualLimit, MaxLimit);

    public Command Create() =>
        new NodeCommand("top", "Samples all nodes' requests, and shows the busiest keys and clients", RunAsync)
            { _seconds, _limit };

    private async Task<Answer> RunAsync(ParseResult given, CancellationToken end)
    {
        var seconds = given.GetValue(_seconds) ?? UsualSeconds;
        var answers = await sampling.TakeAsync(TimeSpan.FromSeconds(seconds), end);
        var top = TopReport.Of(seconds, given.GetValue(_limit) ?? TopReport.UsualLimit, answers);
        return top.Sampled.Any()
            ? new Answer(TopTables.Text(top), TopTables.Json(top))
            : throw new CommandFailedException($"no node has taken a sample{TopTables.Missing(top)}");
    }
}
