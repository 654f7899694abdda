using KvMessages.Admin;

namespace KvNode.Admin;

/// <summary>
/// Hints and repairs are dated by ring time, but readers compare a report's times with <see cref="NodeReport.Time"/>,
/// which is the node's wall clock.
/// </summary>
internal static class WallTimes
{
    /// <summary>Gives all times of the report by the wall clock.</summary>
    /// <param name="ringTime">When the report was made, in milliseconds since the Unix epoch.</param>
    public static NodeReport Of(NodeReport report, long ringTime)
    {
        // In whole seconds, or the moment between the two readings would make the same time differ between reports.
        var lead = 1000 * (long)Math.Round((ringTime - report.Time) / 1000.0);
        if (lead == 0)
            return report;
        return report with
        {
            Hints = report.Hints with
            {
                Pending = [.. report.Hints.Pending.Select(hints => hints with { OldestAt = Convert(hints.OldestAt) })],
            },
            AntiEntropy = report.AntiEntropy is { } repairs
                ? repairs with { RepairedAt = Convert(repairs.RepairedAt) }
                : null,
        };

        long? Convert(long? time) => time is { } at ? Math.Min(at - lead, report.Time) : null;
    }
}
