using System.Globalization;
using Calibration;
using KvBench.Storage;

namespace KvBench.Outage;

/// <summary>
/// Three nodes under full write load through the first one. The third is killed, comes back after a while, and gets
/// what it has missed.
/// </summary>
/// <param name="length">How long it is down.</param>
/// <param name="keys">How many keys are written.</param>
internal sealed class OutageBenchmark(BenchOptions options, TimeSpan length, int keys, string root) : IDisposable
{
    private const int Nodes = 3;
    private const int WindowsBefore = 3;

    /// <summary>The delivery of hints may take this many times the length of the outage.</summary>
    private const int Patience = 4;

    private static readonly TimeSpan LeastPatience = TimeSpan.FromMinutes(2);

    private readonly TestFolder _folder = new();
    private readonly OutageTable _table = new();
    private readonly List<StorageNode> _nodes = [];
    private readonly Wrk _wrk = Wrk.With(root, options.Connections, new Dictionary<string, string>
    {
        ["KV_KEYS"] = keys.ToString(CultureInfo.InvariantCulture),
    });

    private StorageNode First => _nodes[0];

    private StorageNode Victim => _nodes[^1];

    public async Task<string> Run()
    {
        await Start();
        await Load("warm-up", 1);
        await Load("before", WindowsBefore);
        var memory = First.Server.Memory;

        await Victim.End(Signal.Kill);
        await Load("outage", Math.Max(1, (int)(length.TotalSeconds / options.Seconds)));
        var memoryAtEnd = First.Server.Memory;

        var restarted = DateTime.UtcNow;
        var ready = Victim.StartAndWait();
        var drained = await LoadUntilDrained(restarted);
        await Load("after", WindowsBefore);
        var readyAfter = (await ready).TotalSeconds;
        return _table.ToMarkdown() + string.Create(CultureInfo.InvariantCulture, $"""

            Ready {readyAfter:F1} s after its start, all hints delivered after {Since(restarted, drained)}.
            Hints of the first node: {drained?.Counters ?? "not all delivered"}.
            Its memory: {memory >> 20} MB before the outage, {memoryAtEnd >> 20} MB at the end of it,
            {First.Server.Memory >> 20} MB afterwards.
            Cache-line hand-over: {CacheLine.HandOversPerSecond() / 1e6:F1} M/s.

            """);
    }

    public void Dispose()
    {
        _nodes.ForEach(node => node.Dispose());
        _folder.Dispose();
    }

    private static string Since(DateTime restarted, DrainedLine? drained) => drained is null
        ? "more time than there was"
        : string.Create(CultureInfo.InvariantCulture, $"{(drained.At - restarted).TotalSeconds:F1} s");

    private async Task Start()
    {
        var ports = Enumerable.Range(0, Nodes).Select(_ => FreePorts.Next()).ToArray();
        _nodes.AddRange(
            Enumerable.Range(1, Nodes).Select(number => new StorageNode(root, _folder.Path, number, ports, [])));
        _nodes.ForEach(node => node.Start());
        foreach (var node in _nodes)
            await node.Server.WaitUntilAnswering("/health/ready");
    }

    private async Task<DrainedLine?> LoadUntilDrained(DateTime restarted)
    {
        var limit = restarted + TimeSpan.FromTicks(Math.Max((length * Patience).Ticks, LeastPatience.Ticks));
        DrainedLine? drained = null;
        while (drained is null && DateTime.UtcNow < limit)
        {
            await Load("delivery", 1);
            drained = DrainedLine.In(First.Server.Log, restarted);
        }

        return drained;
    }

    private async Task Load(string phase, int windows)
    {
        for (var window = 0; window < windows; window++)
        {
            var result = await _wrk.Run("put", First.Server.Url, TimeSpan.FromSeconds(options.Seconds));
            Console.WriteLine($"  {phase} {result}");
            _table.Add(phase, result);
        }
    }
}
