using ConsoleTables;

namespace KvBench.Shapes;

/// <summary>Measures other numbers of connections, sizes of values and rings, in turn with the usual load.</summary>
internal sealed class ShapeBenchmark(TimeSpan turn, int rounds)
{
    private readonly ConsoleTable _table = Markdown.Table(
        "load", "nodes", "value bytes", "connections", "requests/s", "of the usual", "us of CPU time",
        "of the usual time", "p50 ms", "p99 ms", "errors");

    public async Task<string> Run(IEnumerable<Shape> shapes)
    {
        await using var usual = RingOf(Shape.Usual);
        await Prepare(usual, Shape.Usual);
        foreach (var shape in shapes)
        {
            await using var own = shape.HasUsualRing ? null : RingOf(shape);
            await Prepare(own ?? usual, shape);
            foreach (var connections in shape.Connections)
            {
                await Compare(usual, DataSet.Usual.Puts, own ?? usual, shape.Data.Puts with { Callers = connections });
                await Compare(usual, DataSet.Usual.Gets, own ?? usual, shape.Data.Gets with { Callers = connections });
            }
        }

        return _table.ToMarkDownString();
    }

    private static NodeRing RingOf(Shape shape) => new(shape.Nodes) { SettlingLimit = Scale.Seconds(300) };

    /// <summary>
    /// Warms up with the shape's own connections, since a single one takes other paths through the code. More nodes on
    /// the same cores need longer.
    /// </summary>
    private static async Task Prepare(Ring ring, Shape shape)
    {
        Console.WriteLine($"preparing {shape.Nodes} nodes for {shape.Data.LiveBytes():N0} bytes");
        await ring.Start();
        await ring.Fill(shape.Data);
        var load = shape.Data.Mix("warm-up", puts: 0.5) with { Callers = shape.Connections[0] };
        await ring.Load(load, Task.Delay(Scale.Seconds(15 * shape.Nodes)));
        await ring.Settle();
    }

    private async Task Compare(Ring usualRing, Workload usualLoad, Ring ring, Workload load)
    {
        var (reference, subject) = (new Tally(), new Tally());
        for (var round = 1; round <= rounds; round++)
        {
            await usualRing.Measure(usualLoad, turn, reference);
            await ring.Measure(load, turn, subject);
        }

        var usual = reference.Total;
        var total = subject.Total;
        _table.AddRow(
            load.Title, ring.Size, load.Data?.ValueSize is > 0 and var size ? $"{size:N0}" : "6 to 9", load.Callers,
            $"{total.SustainedRate:N0}", $"{total.SustainedRate / usual.SustainedRate:F2}", $"{total.ServerTime:N0}",
            $"{total.ServerTime / usual.ServerTime:F2}", $"{subject.Latency(50):F2}", $"{subject.Latency(99):F1}",
            subject.Failed);
    }
}
