using System.Formats.Tar;
using System.IO.Compression;
using KvMessages.Tests;
using KvNode.Hosting;
using KvNode.MultiNode.Support;
using KvNode.Settings;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvNode.MultiNode;

/// <summary>What a ring of three nodes of commit f1ccff8 stored; <c>tests/Released/README.md</c> says how.</summary>
public sealed class ReleasedDataSpecs : IAsyncLifetime
{
    private const string Tcp = "akka.remote.dot-netty.tcp";

    /// <summary>When the archives were made.</summary>
    private static readonly DateTimeOffset Made = new(2026, 12, 26, 20, 30, 0, TimeSpan.Zero);

    /// <summary>The port in each node's name, and the one that it listens on.</summary>
    private readonly (int Named, int Free)[] _ports =
        [.. Enumerable.Range(24153, 3).Select(port => (port, FreePorts.Next()))];

    private readonly TestFolder _folder = new();
    private readonly List<NodeHost> _nodes = [];

    /// <param name="days">Hints are still delivered on the first day; after 30, all is older than gc-grace.</param>
    [Theory]
    [InlineData("stopped", "a", 30)]
    [InlineData("killed", "abc", 0)]
    [InlineData("backup", "a", 30)]
    public async Task Every_node_has_every_entry(string archive, string letters, int days)
    {
        await Extract(archive);
        var time = new ShiftedTime(Made.AddDays(days) - DateTimeOffset.UtcNow);

        await Task.WhenAll(Enumerable.Range(0, 3).Select(node => Start(archive, node, time)));

        var expected = letters.SelectMany(EntriesOf).OrderBy(entry => entry.Key, StringComparer.Ordinal).ToList();
        foreach (var node in _nodes)
        {
            using var ranges = new RangeClient(node.HttpPort);
            await Eventually.Holds(
                async () => (await ranges.Status("start=%00&cluster=1")) == System.Net.HttpStatusCode.OK
                    && expected.SequenceEqual(await ranges.Read("start=%00")),
                isWhole => isWhole, "the node itself holds all", Repairs.Patience);
            Assert.Equal(expected, await ranges.Read("start=%00&cluster=1"));
        }
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await Task.WhenAll(_nodes.Select(node => node.StopAsync()));
        _folder.Dispose();
    }

    private static IEnumerable<(string Key, string Value)> EntriesOf(char letter) => Enumerable.Range(0, 300)
        .Where(i => i % 10 != 0)
        .Select(i => (Key: $"{i}", Value: i % 10 == 1 ? $"again-{i}" : $"value-{i}"))
        .Concat([("long", new string('x', 20_000)), ("empty", ""), ("ttl-far", "far"), ("ключ +%", "unicode")])
        .Select(entry => (letter + entry.Item1, entry.Item2));

    private async Task Extract(string archive)
    {
        await using var file = File.OpenRead(Path.Combine(Repository.Root, $"tests/Released/f1ccff8/{archive}.tar.gz"));
        await using var tar = new GZipStream(file, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(tar, _folder.Path, overwriteFiles: false);
    }

    private async Task Start(string archive, int node, TimeProvider time)
    {
        var stored = Path.Combine(_folder.Path, archive, $"node{node + 1}");
        var data = archive == "backup" ? stored + "-restored" : stored;
        var settings = NodeSettings.Read(ConfigLayers.Load(
            [],
            [
                $"kv.node.data={data}", $"kv.node.remote-port={_ports[node].Named}",
                $"kv.ring.nodes={string.Join(',', _ports.Select(port => $"127.0.0.1:{port.Named}"))}",
                $"{Tcp}.public-port={_ports[node].Named}", $"{Tcp}.port={_ports[node].Free}",
                $"{Tcp}.transport-class=\"{typeof(DetourTransport).AssemblyQualifiedName}\"",
                .. _ports.Select(port => $"{Tcp}.detours.{port.Named}={port.Free}"),
                "kv.http.host=127.0.0.1", "kv.http.port=0", "kv.pbm.enabled=off", "kv.repair.interval=off",
                .. Repairs.Quick,
            ]));
        if (data != stored)
            await new RestoreService(stored, settings, time, NullLogger.Instance).StartAsync(CancellationToken.None);
        var host = await NodeHost.StartAsync(settings, NullLoggerFactory.Instance, time);
        lock (_nodes)
            _nodes.Add(host);
    }
}
