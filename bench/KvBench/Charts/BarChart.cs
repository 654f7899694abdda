using System.Xml.Linq;

namespace KvBench.Charts;

/// <summary>An SVG bar chart. Each row has its own scale.</summary>
internal static class BarChart
{
    // In pixels.
    private const int BarsLeft = 330;
    private const int LongestBar = 300;
    private const int BarHeight = 13;
    private const int BarPitch = 15;
    private const int RowGap = 12;
    private const int HeadingHeight = 24;
    private const int LegendHeight = 36;

    /// <param name="sides">The names of a row's bars.</param>
    public static string Draw(string title, IReadOnlyList<string> sides, IReadOnlyList<Bars> all)
    {
        var groups = all.ToLookup(row => row.Heading);
        var rowHeight = sides.Count * BarPitch + RowGap;
        var height = LegendHeight + groups.Count * HeadingHeight + all.Count * rowHeight;
        var chart = Svg.Image(title, height);
        chart.Add(Legend(sides));
        var top = LegendHeight;
        foreach (var rows in groups)
        {
            chart.Add(Text(rows.Key, BarsLeft, top));
            chart.Add(rows.Select((row, index) => Draw(row, top + HeadingHeight + index * rowHeight)));
            top += HeadingHeight + rows.Count() * rowHeight;
        }

        return chart + "\n";
    }

    private static IEnumerable<XElement> Legend(IEnumerable<string> sides)
    {
        foreach (var (side, name) in sides.Index())
        {
            var left = BarsLeft + side * 100;
            yield return Bar(side, left, top: 6, BarHeight);
            yield return Text(name, left + BarHeight + 6, top: 6);
        }
    }

    private static IEnumerable<XElement> Draw(Bars row, int top)
    {
        yield return Text(row.Title, BarsLeft - 10, top + (row.Values.Count - 1) * BarPitch / 2, anchor: "end");
        foreach (var (side, value) in row.Values.Index().Where(bar => !double.IsNaN(bar.Item)))
        {
            var length = value > 0 ? (int)Math.Round(LongestBar * value / row.Values.Max()) : 0;
            yield return Bar(side, BarsLeft, top + side * BarPitch, length);
            yield return Text(row.Show(value), BarsLeft + length + 6, top + side * BarPitch);
        }
    }

    private static XElement Bar(int side, int left, int top, int length) => Svg.Element(
        "rect", ("x", left), ("y", top), ("width", length), ("height", BarHeight), ("rx", 2),
        ("fill", Svg.ColourOf(side)));

    /// <param name="top">That of a bar on the same line.</param>
    private static XElement Text(string text, int x, int top, string anchor = "start") =>
        Svg.Text(text, x, top + BarHeight - 2, anchor);
}

/// <summary>A row of a <see cref="BarChart"/>.</summary>
/// <param name="Values">One for each side; NaN = it has no bar.</param>
internal sealed record Bars(string Heading, string Title, IReadOnlyList<double> Values, Func<double, string> Show);
