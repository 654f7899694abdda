using System.Net.Http.Json;
using Akka.Kv.Client;
using Calibration;

namespace KvBench.Routing;

/// <summary>Measures one ring through a .NET client in each zone, with and without routing, in turn.</summary>
internal sealed class RoutingBenchmark(string root, TimeSpan window, TimeSpan warmUp, int rounds)
{
    private const int Keys = 1000;
    private const int CallersPerZone = 21;

    private static readonly string[] Zones = ["a", "b", "c"];

    public async Task<string> Run()
    {
        using var ring = new Cluster(root) { Zones = Zones };
        // With profile-guided compilation, nine nodes on a few cores would take many minutes to warm up.
        await ring.StartNodes(9, ("DOTNET_TieredPGO", "0"));
        await Eventually.Holds(() => IsPlacedByZones(ring), "a copy of each partition in each zone");
        KvClient[] plain = Clients(ring, prefersReplicas: false), routed = Clients(ring, prefersReplicas: true);
        (string Name, ClientLoad Load)[] loads =
        [
            ("PUT", Load(ring, plain, Put)), ("PUT, routed", Load(ring, routed, Put)),
            ("GET", Load(ring, plain, Get)), ("GET, routed", Load(ring, routed, Get)),
        ];

        Console.WriteLine("warming up");
        await InTurn(load => load.WarmUp(warmUp / (rounds * loads.Length)));
        await InTurn(load => load.Measure(window));
        Array.ForEach([.. plain, .. routed], kv => kv.Dispose());

        var table = Markdown.Table("load", "requests/s", "us of processor time", "errors");
        foreach (var (name, load) in loads)
            table.AddRow(name, $"{load.PerSecond:N0}", $"{load.Microseconds:N0}", load.Errors);
        return $"{table.ToMarkDownString()}\nCache-line hand-over: {CacheLine.HandOversPerSecond() / 1e6:F1} M/s.\n";

        async Task InTurn(Func<ClientLoad, Task> run)
        {
            foreach (var (_, load) in Enumerable.Repeat(loads, rounds).SelectMany(round => round))
                await run(load);
        }
    }

    private static Task Put(KvClient kv) => kv.PutAsync(AnyKey(), "a value");

    private static Task Get(KvClient kv) => kv.GetAsync(AnyKey());

    private static string AnyKey() => $"key{Random.Shared.Next(Keys)}";

    private static ClientLoad Load(Cluster ring, KvClient[] clients, Func<KvClient, Task> call) =>
        ClientLoad.OfCalls(ring.Nodes, [.. clients.SelectMany(kv => Enumerable.Repeat(kv, CallersPerZone))], call);

    private static KvClient[] Clients(Cluster ring, bool prefersReplicas) => Array.ConvertAll(Zones, zone =>
        new KvClient(new KvClientOptions { PreferReplicas = prefersReplicas, Zone = zone }
            .WithNodes(ring.Nodes.Select(node => node.Url.AbsoluteUri))));

    private static async Task<bool> IsPlacedByZones(Cluster ring)
    {
        using var http = new HttpClient();
        var shares = await Task.WhenAll(
            ring.Nodes.Select(node => http.GetFromJsonAsync<Share>(new Uri(node.Url, "/v0/ring"))));
        return shares.GroupBy(share => share!.Zone)
            .All(zone => zone.SelectMany(share => share!.Partitions).Distinct().Count() == 256);
    }

    private sealed record Share(string Zone, int[] Partitions);
}
