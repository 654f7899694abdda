using System.Xml.Linq;

namespace KvBench.Charts;

/// <summary>The parts of a chart that has a line for each ring. Lengths are in pixels.</summary>
internal static class LineChart
{
    public const int Left = 76;
    public const int Padding = 28;
    public const int PanelGap = 16;
    public const int LineHeight = 22;

    private const int LegendY = 14;
    private const string Solid = "none";

    /// <summary>From the middle of a text to its baseline.</summary>
    private const int TextDrop = 4;

    /// <summary>The powers of ten that enclose all values, and at least 1 and 10.</summary>
    public static List<double> PowersOfTen(IEnumerable<double> values)
    {
        var powers = values.Select(Math.Log10).Concat([0, 1]).ToList();
        var (least, most) = ((int)Math.Floor(powers.Min()), (int)Math.Ceiling(powers.Max()));
        return [.. Enumerable.Range(least, most - least + 1).Select(power => Math.Pow(10, power))];
    }

    /// <summary>Where a value is on a logarithmic axis.</summary>
    public static int Place(double value, double least, double most, int length) =>
        most > least ? (int)Math.Round(length * Math.Log(value / least, most / least)) : length / 2;

    /// <param name="left">The left edge of the panel, before which the text ends.</param>
    public static XElement Label(string text, int y, int left = Left) => Svg.Text(text, left - 8, y + TextDrop, "end");

    public static XElement Stroke(string path, string colour, string dashes = Solid, double width = 2) => Svg.Element(
        "path", ("d", path), ("fill", "none"), ("stroke", colour), ("stroke-width", width),
        ("stroke-dasharray", dashes));

    public static IEnumerable<XElement> Legend(
        IEnumerable<string> rings, IEnumerable<(string Name, string Dashes)> curves)
    {
        var entries = rings.Select((ring, side) => (Name: ring, Colour: Svg.ColourOf(side), Dashes: Solid))
            .Concat(curves.Select(curve => (curve.Name, Colour: Svg.Ink, curve.Dashes)));
        var left = Left;
        foreach (var (name, colour, dashes) in entries)
        {
            yield return Stroke($"M{left} {LegendY}h23", colour, dashes);
            yield return Svg.Text(name, left + 30, LegendY + TextDrop);
            left += 56 + 7 * name.Length;
        }
    }

    /// <param name="points">Null = a gap.</param>
    public static IEnumerable<XElement> Line(IEnumerable<Point?> points, string colour, string dashes = Solid)
    {
        var path = "";
        var goesOn = false;
        foreach (var point in points)
        {
            if (point is var (x, y))
            {
                path += $"{(goesOn ? 'L' : 'M')}{x} {y}";
                yield return Svg.Element("circle", ("cx", x), ("cy", y), ("r", 3), ("fill", colour));
            }

            goesOn = point is not null;
        }

        yield return Stroke(path, colour, dashes);
    }

    internal sealed record Point(int X, int Y);
}
