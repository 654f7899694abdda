using System.CommandLine;
using System.Globalization;
using KvMessages.Sampling;
using KvNode.Admin.Top;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary><c>kv top</c>. It shows keys whatever their prefix, so it needs the role admin.</summary>
internal sealed class TopCommand(RingSampling sampling)
{
    /// <summary>How much longer than for a report the command waits for a node.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(4);

    private const int UsualSeconds = 5;
    private const int UsualLimit = 10;
    private const int MaxLimit = 100;

    private readonly Option<int?> _seconds =
        Number("--seconds", "how long to sample", UsualSeconds, LoadSample.MaxSeconds);

    private readonly Option<int?> _limit = Number("--limit", "how many keys and clients to show", UsualLimit, MaxLimit);

    public Command Create() =>
        new NodeCommand("top", "Samples all nodes' requests, and shows the busiest keys and clients", RunAsync)
            { _seconds, _limit };

    private static Option<int?> Number(string name, string description, int usual, int max) => new(name)
    {
        Description = $"{description}, from 1 to {max} [default: {usual}]",
        HelpName = "number",
        CustomParser = given =>
        {
            var word = given.Tokens[0].Value;
            if (!int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || number < 1 || number > max)
                given.AddError($"{name} must be a number from 1 to {max}, not '{word}'");
            return number;
        },
    };

    private async Task<Answer> RunAsync(ParseResult given, CancellationToken end)
    {
        var seconds = given.GetValue(_seconds) ?? UsualSeconds;
        var answers = await sampling.TakeAsync(TimeSpan.FromSeconds(seconds), end);
        var top = TopReport.Of(seconds, given.GetValue(_limit) ?? UsualLimit, answers);
        return top.Sampled.Any()
            ? new Answer(TopTables.Text(top), TopTables.Json(top))
            : throw new CommandFailedException($"no node has taken a sample{TopTables.Missing(top)}");
    }
}
