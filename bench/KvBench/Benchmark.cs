using System.Globalization;
using Calibration;
using KvBench.OpenLoop;

namespace KvBench;

/// <summary>
/// Measures the ceiling and the cluster in turn on one machine. Only the ratios carry over to other machines.
/// </summary>
internal sealed class Benchmark(BenchOptions options, int nodeCount, string root) : IDisposable
{
    /// <summary>How long the runtime takes under load to optimize the hot code.</summary>
    private static readonly TimeSpan Compiling = TimeSpan.FromSeconds(15);

    private static readonly string[] Loads = ["put", "get"];

    private readonly Cluster _cluster = new(root);
    private readonly Wrk _wrk = Wrk.With(root, options.Connections);
    private readonly ResultTable _table = new();

    public async Task<string> Run()
    {
        Server[] ceiling = [await _cluster.StartCeiling()];
        await _cluster.StartNodes(nodeCount);
        var nodes = _cluster.Nodes;
        var etcd = EtcdRing.IsInstalled ? await _cluster.StartEtcd() : null;
        await WarmUp(ceiling[0].Url, nodes[0].Url, etcd?[0].Url);
        for (var round = 1; round <= options.Rounds; round++)
        {
            foreach (var load in Loads)
            {
                _table.Add(load, "ceiling", await Measure(load, ceiling));
                _table.Add(load, "2/3", await Measure(load, nodes));
                _table.Add(load, "1/3", await Measure(load, nodes, "&ack=1&from=3"));
                if (etcd is not null)
                    _table.Add(load, "etcd", await Measure("etcd-" + load, etcd));
            }
        }

        var latency = await AtHalfLoad(nodes[0].Url);
        var memory = string.Join(", ", _cluster.Nodes.Select(server => $"{server.Memory >> 20} MiB"));
        var handOver = CacheLine.HandOversPerSecond() / 1e6;
        return _table.ToMarkdown() + "\n" + latency + string.Create(CultureInfo.InvariantCulture,
            $"\nMemory of the nodes afterwards: {memory}. Cache-line hand-over: {handOver:F1} M/s.\n");
    }

    public void Dispose() => _cluster.Dispose();

    private async Task WarmUp(Uri ceiling, Uri node, Uri? etcd)
    {
        Console.WriteLine("filling and warming up");
        await Filler.Fill(node, options.Connections);
        await _wrk.Run("put", node, Compiling);
        await _wrk.Run("get", node, Compiling);
        await _wrk.Run("put", ceiling, TimeSpan.FromSeconds(3));
        await _wrk.Run("get", ceiling, TimeSpan.FromSeconds(3));
        if (etcd is null)
            return;
        await Filler.Fill(etcd, options.Connections, EtcdRing.Put);
        await _wrk.Run("etcd-get", etcd, TimeSpan.FromSeconds(3));
    }

    private async Task<string> AtHalfLoad(Uri node)
    {
        var length = TimeSpan.FromSeconds(options.Seconds);
        var table = Markdown.Table("at half load", "requests/s", "failed", "p50 ms", "p99 ms");
        foreach (var load in Enumerable.Repeat(Loads, options.Rounds).SelectMany(loads => loads))
        {
            var rate = (await _wrk.Run(load, node, length)).RequestsPerSecond / 2;
            using var paced = new PacedLoad(node, options.Connections);
            var done = paced.Run(new RequestMix(load == "put" ? 1 : 0), rate, length);
            table.AddRow(
                load.ToUpperInvariant(), $"{rate:N0}", done.Count(exchange => !exchange.IsSuccess),
                $"{Timeline.Percentile(done, 0.5):F1}", $"{Timeline.Percentile(done, 0.99):F1}");
        }

        return table.ToMarkDownString();
    }

    /// <param name="load">The script.</param>
    /// <param name="servers">The first server gets the requests; the processor time of all is counted.</param>
    /// <param name="query">Appended to each request's query string.</param>
    private async Task<LoadResult> Measure(string load, IReadOnlyList<Server> servers, string query = "")
    {
        var before = servers.Sum(server => server.Processor.TotalMicroseconds);
        var result = await _wrk.Run(load, servers[0].Url, TimeSpan.FromSeconds(options.Seconds), query);
        var spent = servers.Sum(server => server.Processor.TotalMicroseconds) - before;
        result = result with { Microseconds = spent / result.Requests };
        Console.WriteLine($"  {load} {servers[0].Url} {query}: {result}");
        return result;
    }
}
