using System.Xml.Linq;
using KvBench.Charts;
using static KvBench.Charts.LineChart;

namespace KvBench.Overload;

/// <summary>
/// An SVG line chart with a column for each load, and a row for each figure. The offered load is on a logarithmic axis.
/// The figures' axes begin at zero, so that a collapse looks like one.
/// </summary>
internal sealed class OverloadChart(IReadOnlyList<OverloadRun> runs)
{
    // In pixels.
    private const int Top = 64;
    private const int RowGap = 64;

    private static readonly int[] RoundNumbers = [1, 2, 3, 4, 6, 8, 10];

    private static readonly Figure[] Figures =
    [
        new("successes a second", run => run.Successes, Height: 160),
        new("unknown outcomes, %", run => 100 * run.UnknownShare, LeastTop: 100),
        new("neighbour's successes, %", run => 100 * run.NeighbourShare, LeastTop: 100),
        new("neighbour's p99, ms", run => run.NeighbourP99),
    ];

    private readonly List<string> _rings = [.. runs.Select(run => run.Ring).Distinct()];
    private readonly List<double> _factors = [.. runs.Select(run => run.Factor).Distinct().Order()];

    public string Draw()
    {
        var height = Top + Figures.Sum(figure => figure.Height + RowGap);
        var chart = Svg.Image($"Overload: {string.Join(", ", _rings)}", height);
        chart.Add(Legend(_rings, []));
        var loads = LoadsToDraw();
        var pitch = Svg.Width / loads.Count;
        var width = pitch - Left - PanelGap;
        foreach (var (column, load) in loads.Index())
        {
            var left = Left + column * pitch;
            var top = Top;
            foreach (var figure in Figures)
            {
                chart.Add(Panel(load, figure, new Point(left, top), width));
                top += figure.Height + RowGap;
            }

            chart.Add(Svg.Text("offered load, times capacity", left + width / 2, height - LineHeight, "middle"));
        }

        return chart + "\n";
    }

    /// <summary>A value may exceed the result by a hundredth, rather than double the axis.</summary>
    private static double RoundUp(double value)
    {
        var power = Math.Pow(10, Math.Floor(Math.Log10(value)));
        return power * RoundNumbers.First(number => 1.01 * number * power >= value);
    }

    /// <summary>Those that the generator could offer to every ring; all, if there is no such load.</summary>
    private List<IGrouping<string, OverloadRun>> LoadsToDraw()
    {
        var loads = runs.GroupBy(run => run.Load).ToList();
        var compared = loads.FindAll(
            load => _rings.TrueForAll(ring => load.Any(run => run.Ring == ring && run.GeneratorKeptUp)));
        return compared.Count > 0 ? compared : loads;
    }

    private IEnumerable<XElement> Panel(IGrouping<string, OverloadRun> load, Figure figure, Point corner, int width)
    {
        var (left, top) = corner;
        var most = RoundUp(load.Select(ValueOf).Where(double.IsFinite).Append(figure.LeastTop).Max());
        double[] ticks = [0, most / 2, most];
        return
        [
            Svg.Text($"{load.Key}: {figure.Title}", left + width / 2, top - LineHeight / 2, "middle"),
            .. ticks.Select(tick => Stroke($"M{left} {Y(tick)}h{width}", Svg.Ink, width: 0.4)),
            .. ticks.Select(tick => Label($"{tick:#,0.#}", Y(tick), left)),
            .. _factors.Select(factor => Svg.Text($"{factor}", X(factor), Y(0) + LineHeight, "middle")),
            .. _rings.SelectMany(
                (ring, side) => Line(load.Where(run => run.Ring == ring).Select(PointOf), Svg.ColourOf(side))),
        ];

        int X(double factor) => left + Padding + Place(factor, _factors[0], _factors[^1], width - 2 * Padding);

        int Y(double value) => top + (int)Math.Round(figure.Height * (1 - value / most));

        double ValueOf(OverloadRun run) => run.GeneratorKeptUp ? figure.Of(run) : double.NaN;

        Point? PointOf(OverloadRun run) =>
            ValueOf(run) is var value && double.IsFinite(value) ? new Point(X(run.Factor), Y(value)) : null;
    }

    /// <param name="LeastTop">The axis reaches at least so far.</param>
    private sealed record Figure(string Title, Func<OverloadRun, double> Of, double LeastTop = 1, int Height = 72);
}
