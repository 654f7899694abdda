using System.Globalization;

namespace KvNode.Clock;

/// <summary>Why a clock hands out no versions for a while, though nothing has failed.</summary>
/// <param name="Verdict">Whether the peers' clocks are the cause.</param>
/// <param name="Reason">A text for operators, whose numbers change while the refusal lasts.</param>
internal sealed record ClockRefusal(ClockVerdict Verdict, string Reason)
{
    public static ClockRefusal OddOneOut(ClockComparison comparison, long maxDrift) => new(
        ClockVerdict.OddOneOut,
        $"this node's clock is {Seconds(Math.Abs(comparison.Difference))} "
        + $"{(comparison.Difference > 0 ? "ahead of" : "behind")} those of {string.Join(" and ", comparison.Nodes)}, "
        + "which agree with each other; refusing writes until the difference is below kv.clock.max-drift = "
        + $"{Seconds(maxDrift)}");

    /// <param name="ahead">How far ahead the next version would be, in milliseconds.</param>
    public static ClockRefusal TooFarAhead(long ahead, long maxDrift) => new(
        ClockVerdict.Agrees,
        $"this node may have issued versions up to {Seconds(ahead)} in the future while a clock was wrong. New "
        + $"versions must be higher, but replicas reject versions more than kv.clock.max-drift = {Seconds(maxDrift)} "
        + $"ahead; refusing writes for another {Seconds(ahead - maxDrift)}. "
        + "See docs/operate/troubleshoot.md, 'Wrong clocks'");

    private static string Seconds(long milliseconds) =>
        string.Create(CultureInfo.InvariantCulture, $"{Math.Round(milliseconds / 1000.0)} s");
}
