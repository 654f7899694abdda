using System.Globalization;
using System.Text.RegularExpressions;

namespace KvBench.Outage;

/// <summary>What a node's log says when another one has got all its hints.</summary>
/// <param name="Counters">As the node writes them.</param>
internal sealed partial record DrainedLine(DateTime At, string Counters)
{
    /// <summary>Finds the last such line after the given time; null = there is none yet.</summary>
    public static DrainedLine? In(string log, DateTime after)
    {
        var line = Pattern().Matches(log).Select(Of).LastOrDefault();
        return line?.At > after ? line : null;
    }

    private static DrainedLine Of(Match match) => new(
        DateTime.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal),
        match.Groups[2].Value);

    [GeneratedRegex(@"^(\S+) .* handoff to \S+ finished: .* \(totals: (.*?)\)$", RegexOptions.Multiline)]
    private static partial Regex Pattern();
}
