using System.Xml.Linq;
using KvBench.Charts;
using static KvBench.Charts.LineChart;

namespace KvBench.Rates;

/// <summary>
/// An SVG line chart of latency by rate, with a panel for each load. Both axes are logarithmic. A rate that was not
/// held is a cross above the panel, and a gap in the ring's lines.
/// </summary>
internal sealed class RateChart(IReadOnlyList<RateRun> runs)
{
    // In pixels.
    private const int HeadingY = 52;
    private const int CrossY = 72;
    private const int Top = 96;
    private const int Bottom = 336;

    private static readonly (int Percentile, string Dashes)[] Curves = [(50, "none"), (99, "5 4")];

    private readonly List<string> _rings = [.. runs.Select(run => run.Ring).Distinct()];
    private readonly List<int> _rates = [.. runs.Select(run => run.Rate).Distinct().Order()];
    private readonly List<double> _ticks = TicksFor(runs);

    public string Draw()
    {
        var chart = Svg.Image($"Latency at constant rates: {string.Join(", ", _rings)}", Bottom + 2 * LineHeight + 8);
        chart.Add(Legend(_rings, Curves.Select(curve => ($"p{curve.Percentile}", curve.Dashes))));
        chart.Add(Label("not held", CrossY), _ticks.Select(tick => Label($"{tick:#,0.##} ms", Y(tick))));
        var loads = runs.ToLookup(run => run.Load);
        var pitch = (Svg.Width - Left) / loads.Count;
        chart.Add(loads.Select((load, index) => Panel(load, Left + index * pitch, pitch - PanelGap)));
        return chart + "\n";
    }

    private static List<double> TicksFor(IEnumerable<RateRun> all) => PowersOfTen(
        all.Where(run => run.IsHeld).SelectMany(run => Curves.Select(curve => run.Total.Latency(curve.Percentile))));

    private int Y(double latency) => Bottom - Place(latency, _ticks[0], _ticks[^1], Bottom - Top);

    private IEnumerable<XElement> Panel(IGrouping<string, RateRun> load, int left, int width)
    {
        return
        [
            Svg.Text(load.Key, left + width / 2, HeadingY, "middle"),
            Svg.Text("requests a second", left + width / 2, Bottom + 2 * LineHeight, "middle"),
            .. _ticks.Select(tick => Stroke($"M{left} {Y(tick)}h{width}", Svg.Ink, width: 0.4)),
            .. _rates.Select(rate => Svg.Text($"{rate:N0}", X(rate), Bottom + LineHeight, "middle")),
            .. _rings.SelectMany((ring, side) => Series([.. load.Where(run => run.Ring == ring)], side, X)),
        ];

        int X(int rate) => left + Padding + Place(rate, _rates[0], _rates[^1], width - 2 * Padding);
    }

    private IEnumerable<XElement> Series(List<RateRun> series, int side, Func<int, int> xOf)
    {
        var colour = Svg.ColourOf(side);
        var shift = 12 * side - 6 * (_rings.Count - 1);
        foreach (var run in series.Where(run => !run.IsHeld))
            yield return Stroke($"M{xOf(run.Rate) + shift} {CrossY}m-4 -4l8 8m0 -8l-8 8", colour);
        foreach (var (percentile, dashes) in Curves)
        {
            var points = series.Select(
                run => run.IsHeld ? new Point(xOf(run.Rate), Y(run.Total.Latency(percentile))) : null);
            foreach (var part in Line(points, colour, dashes))
                yield return part;
        }
    }
}
