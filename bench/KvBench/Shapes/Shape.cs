namespace KvBench.Shapes;

/// <summary>A ring, and the numbers of connections with which it is measured.</summary>
/// <param name="Topic">What differs from the usual load, as <c>--only</c> names it.</param>
internal sealed record Shape(string Topic, int Nodes, DataSet Data, int[] Connections)
{
    public static Shape Usual { get; } = new("usual", Nodes: 3, DataSet.Usual, [64]);

    public static IReadOnlyList<Shape> Others { get; } =
    [
        Usual with { Topic = "connections", Connections = [1, 512] },
        Usual with { Topic = "values", Data = DataSet.Usual with { ValueSize = 1_000 } },
        // More connections would only wait, and come close to the deadline.
        Usual with { Topic = "values", Data = new DataSet(Scale.Count(1_000), 100_000), Connections = [16] },
        Usual with { Topic = "values", Data = new DataSet(Scale.Count(100), 1_000_000), Connections = [8, 2] },
        // The second number gives each node as many requests at a time as one of three has.
        Usual with { Topic = "nodes", Nodes = 5, Connections = [64, 106] },
        Usual with { Topic = "nodes", Nodes = 7, Connections = [64, 150] },
    ];

    public bool HasUsualRing => (Nodes, Data) == (Usual.Nodes, Usual.Data);
}
