using Calibration;
using ConsoleTables;
using KvBench.Storage;

namespace KvBench.Shapes;

/// <summary>Measures other numbers of connections, sizes of values and rings, in turn with the usual load.</summary>
internal sealed class ShapeBenchmark(string root, int seconds, int rounds)
{
    /// <summary>For each node: nodes that share the cores also take longer to optimize their code.</summary>
    private const int WarmUpSeconds = 5;

    private static readonly string[] Loads = ["put", "get"];

    private readonly ConsoleTable _table = Markdown.Table(
        "load", "nodes", "value bytes", "connections", "requests/s", "of the usual", "us of processor time",
        "of the usual time", "p50 ms", "p99 ms", "errors");

    public async Task<string> Run(IEnumerable<Shape> shapes)
    {
        using var usual = await Start(Shape.Usual);
        await WarmUp(usual, Shape.Usual);
        foreach (var shape in shapes)
        {
            using var own = shape.HasUsualRing ? null : await Start(shape);
            await WarmUp(own ?? usual, shape);
            foreach (var connections in shape.Connections)
            {
                foreach (var load in Loads)
                    await Compare(usual, own ?? usual, shape, connections, load);
            }
        }

        return $"{_table.ToMarkDownString()}\nCache-line hand-over: {CacheLine.HandOversPerSecond() / 1e6:F1} M/s.\n";
    }

    private async Task<StorageRing> Start(Shape shape)
    {
        Console.WriteLine($"starting {shape.Nodes} nodes for {shape.Data.LiveBytes:N0} bytes");
        var ring = await StorageRing.Start(root, shape.Nodes, settings: [], shape.Data, shape.Connections[0]);
        try
        {
            await ring.Fill();
            return ring;
        }
        catch
        {
            ring.Dispose();
            throw;
        }
    }

    /// <summary>With the shape's own connections, since a single one takes other paths through the code.</summary>
    private static async Task WarmUp(StorageRing ring, Shape shape)
    {
        foreach (var load in Loads)
            await ring.Measure(load, WarmUpSeconds * shape.Nodes, shape.Connections[0]);
    }

    private async Task Compare(StorageRing usual, StorageRing ring, Shape shape, int connections, string load)
    {
        var (reference, subject) = (new Series(), new Series());
        for (var round = 1; round <= rounds; round++)
        {
            reference.Add(await usual.Measure(load, seconds));
            subject.Add(await ring.Measure(load, seconds, connections));
        }

        _table.AddRow(
            load.ToUpperInvariant(), shape.Nodes, shape.Data.ValueSize is > 0 and var size ? $"{size:N0}" : "6 to 9",
            connections, $"{subject.RequestsPerSecond:N0}",
            $"{subject.RequestsPerSecond / reference.RequestsPerSecond:F2}", $"{subject.Microseconds:N0}",
            $"{subject.Microseconds / reference.Microseconds:F2}", $"{subject.Median.P50:F2}",
            $"{subject.Median.P99:F1}", subject.Errors);
    }
}
