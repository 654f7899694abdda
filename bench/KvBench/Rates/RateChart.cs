using System.Xml.Linq;
using KvBench.Charts;

namespace KvBench.Rates;

/// <summary>
/// An SVG line chart of latency by rate, with a panel for each load. Both axes are logarithmic. A rate that was not
/// held is a cross above the panel, and a gap in the ring's lines.
/// </summary>
internal sealed class RateChart(IReadOnlyList<RateRun> runs)
{
    // In pixels.
    private const int Left = 76;
    private const int Padding = 28;
    private const int PanelGap = 16;
    private const int LegendY = 14;
    private const int HeadingY = 52;
    private const int CrossY = 72;
    private const int Top = 96;
    private const int Bottom = 336;
    private const int LineHeight = 22;

    /// <summary>From the middle of a text to its baseline.</summary>
    private const int TextDrop = 4;

    private static readonly (int Percentile, string Dashes)[] Curves = [(50, "none"), (99, "5 4")];

    private readonly List<string> _rings = [.. runs.Select(run => run.Ring).Distinct()];
    private readonly List<int> _rates = [.. runs.Select(run => run.Rate).Distinct().Order()];
    private readonly List<double> _ticks = TicksFor(runs);

    public string Draw()
    {
        var chart = Svg.Image($"Latency at constant rates: {string.Join(", ", _rings)}", Bottom + 2 * LineHeight + 8);
        chart.Add(Legend(), Label("not held", CrossY), _ticks.Select(tick => Label($"{tick:#,0.##} ms", Y(tick))));
        var loads = runs.ToLookup(run => run.Load);
        var pitch = (Svg.Width - Left) / loads.Count;
        chart.Add(loads.Select((load, index) => Panel(load, Left + index * pitch, pitch - PanelGap)));
        return chart + "\n";

        static XElement Label(string text, int y) => Svg.Text(text, Left - 8, y + TextDrop, "end");
    }

    /// <summary>Powers of ten that enclose all latencies, and at least 1 to 10 ms.</summary>
    private static List<double> TicksFor(IEnumerable<RateRun> all)
    {
        var powers = all.Where(run => run.IsHeld)
            .SelectMany(run => Curves.Select(curve => Math.Log10(run.Total.Latency(curve.Percentile))))
            .Concat([0, 1])
            .ToList();
        var (least, most) = ((int)Math.Floor(powers.Min()), (int)Math.Ceiling(powers.Max()));
        return [.. Enumerable.Range(least, most - least + 1).Select(power => Math.Pow(10, power))];
    }

    private static int Place(double value, double least, double most, int length) =>
        most > least ? (int)Math.Round(length * Math.Log(value / least, most / least)) : length / 2;

    private static XElement Stroke(string path, string colour, string dashes = "none", double width = 2) => Svg.Element(
        "path", ("d", path), ("fill", "none"), ("stroke", colour), ("stroke-width", width),
        ("stroke-dasharray", dashes));

    private int Y(double latency) => Bottom - Place(latency, _ticks[0], _ticks[^1], Bottom - Top);

    private IEnumerable<XElement> Legend()
    {
        var entries = _rings.Select((ring, side) => (Name: ring, Colour: Svg.ColourOf(side), Dashes: "none"))
            .Concat(Curves.Select(curve => (Name: $"p{curve.Percentile}", Colour: Svg.Ink, curve.Dashes)));
        var left = Left;
        foreach (var (name, colour, dashes) in entries)
        {
            yield return Stroke($"M{left} {LegendY}h23", colour, dashes);
            yield return Svg.Text(name, left + 30, LegendY + TextDrop);
            left += 56 + 7 * name.Length;
        }
    }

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
        var (colour, shift) = (Svg.ColourOf(side), 12 * side - 6 * (_rings.Count - 1));
        foreach (var run in series.Where(run => !run.IsHeld))
            yield return Stroke($"M{xOf(run.Rate) + shift} {CrossY}m-4 -4l8 8m0 -8l-8 8", colour);
        foreach (var (percentile, dashes) in Curves)
        {
            var path = "";
            foreach (var (index, run) in series.Index().Where(point => point.Item.IsHeld))
            {
                var (x, y) = (xOf(run.Rate), Y(run.Total.Latency(percentile)));
                path += $"{(index > 0 && series[index - 1].IsHeld ? 'L' : 'M')}{x} {y}";
                yield return Svg.Element("circle", ("cx", x), ("cy", y), ("r", 3), ("fill", colour));
            }

            yield return Stroke(path, colour, dashes);
        }
    }
}
