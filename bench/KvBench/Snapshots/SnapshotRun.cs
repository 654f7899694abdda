using CliWrap;
using CliWrap.Buffered;
using KvBench.Volume;

namespace KvBench.Snapshots;

/// <summary>One build's ring and commands, with one kind of data.</summary>
/// <param name="folder">Gets the snapshot and the export.</param>
internal sealed class SnapshotRun(string build, SnapshotData data, string folder, CancellationToken end)
{
    /// <summary>Each needs only those before it.</summary>
    public static readonly string[] Commands = ["export", "snapshot save", "snapshot verify", "snapshot restore"];

    private readonly List<(string Command, Cost Cost)> _costs = [];

    public NodeRing Source { get; } = NewRing(build);

    public long SnapshotSize => Disk.SizeOf(Path.Combine(folder, "place"));

    public async Task Fill(string input)
    {
        await Start(Source);
        await Time(["import", input], Source);
    }

    public async Task Measure(string command)
    {
        var cost = await (command switch
        {
            "export" => Time(["export", "export.jsonl", "--prefix", SnapshotData.Prefix], Source),
            "snapshot save" =>
                Time(["snapshot", "save", "place", "--prefix", SnapshotData.Prefix, "--keep", "1"], Source),
            "snapshot verify" => Time(["snapshot", "verify", "place"], ring: null),
            _ => Restore(),
        });
        Console.WriteLine($"{data.Title}: {command} took {cost.Seconds:F2} s with {build}");
        _costs.Add((command, cost));
    }

    /// <summary>The mean times of all rounds, and their highest memory.</summary>
    public Cost CostOf(string command)
    {
        var costs = _costs.Where(round => round.Command == command).Select(round => round.Cost).ToList();
        return new(
            costs.Average(cost => cost.Seconds),
            costs.Average(cost => cost.ProcessorSeconds),
            costs.Max(cost => cost.Mebibytes));
    }

    /// <summary>Stops the nodes, which flushes their states.</summary>
    /// <returns>The mean bytes of a state.</returns>
    public async Task<double> StopAndMeasureState()
    {
        await Task.WhenAll(Source.Nodes.Select(node => node.Stop()));
        return Source.Nodes.Average(node => Disk.SizeOf(Path.Combine(node.DataFolder, "state")));
    }

    private static NodeRing NewRing(string build) => new(NodeRing.Product, new RingOptions { Nodes = 3 }, build);

    private static async Task Start(NodeRing ring)
    {
        await ring.Start();
        await ring.WaitUntilWhole();
        await ring.Settle();
    }

    private async Task<Cost> Restore()
    {
        await using var target = NewRing(build);
        await Start(target);
        return await Time(["snapshot", "restore", "place"], target);
    }

    /// <exception cref="InvalidOperationException">The command has missed an entry or a node.</exception>
    private async Task<Cost> Time(string[] words, NodeRing? ring)
    {
        string[] connection = ring is null
            ? []
            : ["--url", string.Join(',', ring.Nodes.Select(node => node.Url)), "--timeout", "1m"];
        string[] arguments = ["-o", "cost", "-f", "%e %U %S %M", "dotnet", build, .. words, .. connection];
        var result = await Cli.Wrap("time").WithArguments(arguments).WithWorkingDirectory(folder)
            .WithEnvironmentVariables(variables => variables.Set("no_proxy", "127.0.0.1")).ExecuteBufferedAsync(end);
        var said = result.StandardOutput + result.StandardError;
        if (!said.Contains($" {data.Entries:N0} entries") || said.Contains("Warning:"))
            throw new InvalidOperationException($"'{string.Join(' ', words)}' has missed an entry or a node:\n{said}");
        // Its background work would otherwise slow down the next command.
        if (ring == Source)
            await Source.Settle();
        var cost = await File.ReadAllTextAsync(Path.Combine(folder, "cost"), end);
        var figures = Array.ConvertAll(cost.Split(' '), double.Parse);
        return new(figures[0], figures[1] + figures[2], figures[3] / 1024);
    }

    /// <summary>What a command's own process has taken, from its start to its end.</summary>
    internal sealed record Cost(double Seconds, double ProcessorSeconds, double Mebibytes);
}
