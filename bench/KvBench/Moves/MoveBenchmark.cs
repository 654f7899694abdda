namespace KvBench.Moves;

/// <summary>The latency of a steady load, half PUT and half GET, while a fourth node joins and leaves again.</summary>
internal static class MoveBenchmark
{
    private static readonly TimeSpan WarmUp = Scale.Seconds(15);
    private static readonly TimeSpan Quiet = Scale.Seconds(5);

    /// <param name="rate">Requests a second.</param>
    public static async Task<string> Run(double rate, string[] settings)
    {
        await using var ring = new NodeRing(3, settings);
        await using var spare = new NodeRing(1, settings);
        await Task.WhenAll(ring.Start(), spare.Start());
        await ring.Fill(DataSet.Usual with { ValueSize = 1_000 });
        using var load = new PacedLoad(servers: 1, ring.Connect, DataSet.Usual.Mix("steady", puts: 0.5));
        await load.Run(rate, WarmUp);
        List<(string, Timeline)> phases = [("quiet", await load.Run(rate, Quiet))];
        foreach (var command in (string[])["join", "leave"])
        {
            phases.Add((command, await load.Run(rate, Move(ring, command, spare.Nodes[0]))));
            phases.Add(("quiet", await load.Run(rate, Quiet)));
        }

        await load.Finish();
        var table = Markdown.Table("phase", "s", "p50 ms", "p99 ms", "errors");
        foreach (var (name, phase) in phases)
        {
            table.AddRow(
                name, $"{phase.Length.TotalSeconds:F0}", $"{phase.Latency(50):F1}", $"{phase.Latency(99):F1}",
                phase.Failed);
        }

        return table.ToMarkDownString();
    }

    private static async Task Move(NodeRing ring, string command, Node spare)
    {
        Console.WriteLine(await ring.Command(command, spare.Address));
        await ring.Command("moves", "--wait");
        if (command == "leave" && spare.IsRunning)
            await spare.Stop();
    }
}
