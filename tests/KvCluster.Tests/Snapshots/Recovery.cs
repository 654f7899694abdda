namespace KvCluster.Tests.Snapshots;

/// <summary>What the tests of a recovery do to nodes, and ask of them.</summary>
internal static class Recovery
{
    public static Task Says(this Node node, string text) => Eventually.Holds(
        () => Task.FromResult(node.Process.Output), said => said.Contains(text, StringComparison.Ordinal),
        $"{node.Name} says '{text}'", Eventually.Patience, everyMs: 50);

    /// <summary>Waits for a start that must fail.</summary>
    public static async Task Fails(this Node node, string reason)
    {
        await node.Process.WaitForExit(Eventually.Patience);
        Assert.Contains(reason, node.Process.Output, StringComparison.Ordinal);
        Assert.Equal(1, node.Process.ExitCode);
    }

    public static Task StartOnly(this Cluster ring, int[] nodes, string[] options)
    {
        foreach (var node in nodes)
            ring.Launch(ring[node], options);
        return Task.WhenAll(nodes.Select(node => ring[node].WaitUntilReady()));
    }

    public static async Task LoseDisk(this Node node)
    {
        await node.Kill();
        Directory.Delete(node.DataFolder, recursive: true);
    }

    /// <summary>Repeats a command of the palette <c>kv</c> until it succeeds.</summary>
    public static Task<(int ExitCode, string Output)> Pbm(this Node node, params string[] words) => Eventually.Holds(
        async () =>
        {
            using var pbm = new ChildProcess([KvNodeBinary.Pbm, $"127.0.0.1:{node.PbmPort}", "kv", .. words]);
            await pbm.WaitForExit(Eventually.Patience);
            return (pbm.ExitCode, pbm.Output);
        },
        ended => ended.ExitCode == 0, $"pbm kv {string.Join(' ', words)}", Eventually.Patience, everyMs: 500);

    /// <summary>Repeats a request until the ring serves it.</summary>
    public static async Task<Answer> Serves(this Node node, Func<RawClient, Task<Answer>> request)
    {
        using var client = new RawClient(node.Url);
        return await Eventually.Holds(
            () => request(client), answer => !answer.IsUnserved, $"{node.Name} serves", Eventually.Patience, 100);
    }

    /// <summary>Lists the ring's entries from all copies, so a stale entry on any node shows.</summary>
    public static async Task Lists(this Node node, Dictionary<string, string> expected)
    {
        using var client = new RawClient(node.Url);
        var listed = await client.List("k", "waitForAll=1");
        Assert.Equal(
            expected,
            listed.ToDictionary(
                entry => (string)entry["key"]!,
                entry => Encoding.UTF8.GetString(Convert.FromBase64String((string)entry["value"]!))));
    }

    /// <summary>The sum of a metric over its labels.</summary>
    public static async Task<double> Metric(this Node node, string name)
    {
        using var client = new RawClient(node.Url);
        var lines = (await client.Call(HttpMethod.Get, "/metrics")).Body.Split('\n')
            .Where(line => line.Split('{', ' ')[0] == name).ToList();
        Assert.NotEmpty(lines);
        return lines.Sum(line => double.Parse(line.Split(' ')[^1], System.Globalization.CultureInfo.InvariantCulture));
    }
}
