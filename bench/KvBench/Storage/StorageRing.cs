namespace KvBench.Storage;

/// <summary>A ring of nodes with the same settings, in a temporary folder; the load goes to the first one.</summary>
internal sealed class StorageRing : IDisposable
{
    /// <summary>An idle node uses less than this share of a core.</summary>
    private const double IdleShare = 0.15;

    private static readonly TimeSpan Probe = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly TestFolder _folder = new();
    private readonly StorageNode[] _nodes;
    private readonly Wrk _wrk;

    private StorageRing(string root, int nodes, IReadOnlyList<string> settings, DataSet data, int connections)
    {
        Data = data;
        _wrk = Wrk.With(root, connections, data.Environment);
        var ports = Enumerable.Range(0, nodes).Select(_ => FreePorts.Next()).ToArray();
        _nodes =
        [
            .. Enumerable.Range(1, nodes)
                .Select(number => new StorageNode(root, _folder.Path, number, ports, settings)),
        ];
    }

    public DataSet Data { get; }

    public StorageNode First => _nodes[0];

    public Uri Url => First.Server.Url;

    /// <summary>Processor time of all nodes.</summary>
    public TimeSpan Processor => new(_nodes.Sum(node => node.Server.Processor.Ticks));

    public static async Task<StorageRing> Start(
        string root, int nodes, IReadOnlyList<string> settings, DataSet data, int connections)
    {
        var ring = new StorageRing(root, nodes, settings, data, connections);
        try
        {
            await Task.WhenAll(ring._nodes.Select(node => node.StartAndWait()));
            return ring;
        }
        catch
        {
            ring.Dispose();
            throw;
        }
    }

    /// <summary>Writes every key once.</summary>
    /// <returns>Keys a second.</returns>
    /// <exception cref="InvalidOperationException">A write was refused.</exception>
    public async Task<double> Fill()
    {
        var result = await _wrk.Single().Run("fill", Url, TimeSpan.FromHours(2));
        if (result.StatusErrors + result.SocketErrors > 0)
            throw new InvalidOperationException($"the keys could not all be written: {result}");
        return result.RequestsPerSecond;
    }

    public Task<LoadResult> Load(string load, int seconds) => _wrk.Run(load, Url, TimeSpan.FromSeconds(seconds));

    /// <summary>Runs a load, and then waits for the work that it has left behind.</summary>
    /// <param name="connections">Null = as many as the ring was started with.</param>
    public async Task<Window> Measure(string load, int seconds, int? connections = null)
    {
        var wrk = connections is { } count ? _wrk.Over(count) : _wrk;
        var before = Processor;
        var measured = await wrk.Run(load, Url, TimeSpan.FromSeconds(seconds));
        var loaded = Processor;
        var afterwards = await Settle();
        Console.WriteLine(
            $"  {load} of {Data.Count:N0} keys: {measured}, {afterwards.TotalSeconds:F1} s of work afterwards");
        return new Window(measured, loaded - before + afterwards, afterwards);
    }

    /// <summary>Waits for the end of flushes and compactions, which would slow down the other ring's turn.</summary>
    /// <returns>The processor time that they took.</returns>
    /// <exception cref="TimeoutException">The nodes stay busy.</exception>
    public async Task<TimeSpan> Settle()
    {
        var start = Processor;
        for (var waited = TimeSpan.Zero; waited < Patience; waited += Probe)
        {
            var before = Processor;
            await Task.Delay(Probe);
            if (Processor - before < Probe * IdleShare * _nodes.Length)
                return before - start;
        }

        throw new TimeoutException($"the nodes are still busy {Patience.TotalMinutes} minutes after their load");
    }

    public void Dispose()
    {
        foreach (var node in _nodes)
            node.Dispose();
        _folder.Dispose();
    }
}
