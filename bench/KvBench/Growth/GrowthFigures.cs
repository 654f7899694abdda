using KvBench.Charts;
using KvBench.Phases;

namespace KvBench.Growth;

/// <summary>A table with a column for each size of ring, and a chart of some of its rows.</summary>
internal sealed class GrowthFigures(Report report, int[] sizes)
{
    private readonly OrderedDictionary<(string Heading, string Row), double[]> _charted = [];

    public void Set(int size, string row, string text) => report.Set("figure", row, NameOf(size), text);

    /// <summary>Sets a figure that the chart shows too.</summary>
    /// <param name="unit">Also its heading in the chart.</param>
    public void Draw(int size, string row, string unit, double value)
    {
        Set(size, $"{row}: {unit}", Show(value));
        _charted.TryAdd((unit, row), Array.ConvertAll(sizes, _ => double.NaN));
        _charted[(unit, row)][Array.IndexOf(sizes, size)] = value;
        report.Save("growth.svg", Chart());
    }

    public string Chart() => BarChart.Draw(
        "Costs by the size of the ring", Array.ConvertAll(sizes, NameOf),
        [.. _charted.Select(row => new Bars(row.Key.Heading, row.Key.Row, row.Value, Show))]);

    private static string NameOf(int size) => $"{size} nodes";

    private static string Show(double value) => value < 100 ? $"{value:F1}" : $"{value:N0}";
}
