using ConsoleTables;
using KvBench.OpenLoop;
using KvBench.Storage;

namespace KvBench.Moves;

/// <summary>The latency of a steady load, half PUT and half GET, while a fourth node joins and leaves again.</summary>
/// <param name="rate">Requests a second.</param>
internal sealed class MoveBenchmark(string root, DataSet data, double rate, string[] settings)
{
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(2);

    private readonly RequestMix _mix = new(puts: 0.5);
    private readonly ConsoleTable _table = Markdown.Table("phase", "s", "p50 ms", "p99 ms", "errors");

    public async Task<string> Run()
    {
        using var ring = new OperatedRing(root, settings);
        await ring.Start(3, data);
        await ring.AddSpare();
        using var load = new PacedLoad(ring.Url, connections: 64);
        load.Run(_mix, rate, WarmUp);
        Add("quiet", load.Run(_mix, rate, Quiet));
        foreach (var command in (string[])["join", "leave"])
        {
            var (move, exchanges) = (Move(ring, command), new List<Exchange>());
            while (!move.IsCompleted)
                exchanges.AddRange(load.Run(_mix, rate, Window));
            await move;
            Add(command, exchanges);
            Add("quiet", load.Run(_mix, rate, Quiet));
        }

        return _table.ToMarkDownString();
    }

    private static async Task Move(OperatedRing ring, string command)
    {
        await ring.Command(command, ring.AddressOf(3));
        await ring.Command("moves", "--wait");
        if (command == "leave")
            await ring.Nodes[3].End(Signal.Terminate);
    }

    private void Add(string phase, List<Exchange> exchanges) => _table.AddRow(
        phase, $"{exchanges.Count / rate:F0}", $"{Timeline.Percentile(exchanges, 0.5):F1}",
        $"{Timeline.Percentile(exchanges, 0.99):F1}", exchanges.Count(exchange => exchange.Status is not (200 or 201)));
}
