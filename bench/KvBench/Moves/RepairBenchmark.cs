using System.Net.NetworkInformation;

namespace KvBench.Moves;

/// <summary>What a repair costs on two replicas: when ten entries differ, and when none does.</summary>
internal static class RepairBenchmark
{
    private const int Differing = 10;

    public static async Task<string> Run(DataSet data)
    {
        await using var ring = new NodeRing(2, "kv.cluster.enabled=off", "kv.repair.interval=off");
        await ring.Start();
        await ring.Fill(data);
        await ring.Settle();
        var table = Markdown.Table("round", "KB on loopback", "CPU s, busiest node", "result");
        await Round("first");
        using var http = new HttpClient { BaseAddress = ring.Nodes[0].Url };
        for (var key = 1; key <= Differing; key++)
        {
            using var value = new StringContent("newer");
            using var answer = await http.PutAsync($"/v0/entity?id=key{key}&ack=1&from=1", value);
            answer.EnsureSuccessStatusCode();
        }

        await Round($"{Differing} of {data.Count:N0} differ");
        await Round("none differs");
        return table.ToMarkDownString();

        async Task Round(string name)
        {
            var sent = LoopbackBytes();
            var used = ring.Processes.Select(node => node.Processor).ToList();
            var said = await ring.Command("repair");
            var processor = ring.Processes.Zip(used, (node, before) => node.Processor - before).Max();
            table.AddRow(name, (LoopbackBytes() - sent) / 1000, $"{processor.TotalSeconds:F2}", said);
        }
    }

    /// <summary>An upper bound: it includes TCP's headers, the probes, and whatever else runs on the machine.</summary>
    private static long LoopbackBytes() => NetworkInterface.GetAllNetworkInterfaces()
        .Where(one => one.NetworkInterfaceType == NetworkInterfaceType.Loopback)
        .Sum(one => one.GetIPStatistics().BytesSent);
}
