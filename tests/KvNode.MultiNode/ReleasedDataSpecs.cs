using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using KvNode.Files;
using KvNode.Hosting;
using KvTesting.Releases;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvNode.MultiNode;

/// <summary>What rings of three nodes of released commits stored; <c>tests/Released/README.md</c> says how.</summary>
public sealed class ReleasedDataSpecs : IAsyncLifetime
{
    private const string Tcp = "akka.remote.dot-netty.tcp";

    /// <summary>When the archives were made.</summary>
    private static readonly Dictionary<string, DateTimeOffset> Made = new()
    {
        ["f1ccff8"] = new(2026, 12, 26, 20, 30, 0, TimeSpan.Zero),
        ["7476095"] = new(2026, 12, 28, 13, 30, 0, TimeSpan.Zero),
        ["378cccb"] = new(2026, 12, 30, 13, 30, 0, TimeSpan.Zero),
        ["1a02457"] = new(2027, 1, 1, 5, 30, 0, TimeSpan.Zero),
        ["ffebee5"] = new(2027, 1, 2, 6, 30, 0, TimeSpan.Zero),
        ["9cb0725"] = new(2027, 1, 3, 8, 30, 0, TimeSpan.Zero),
        ["b0f8ac7"] = new(2027, 1, 4, 17, 30, 0, TimeSpan.Zero),
        ["f22d68b"] = new(2027, 1, 5, 19, 30, 0, TimeSpan.Zero),
        ["ac782fd"] = new(2027, 1, 9, 12, 30, 0, TimeSpan.Zero),
    };

    /// <summary>The kill came before the last write's hints were on the disk, so only two nodes hold it.</summary>
    private static readonly (string Commit, string Key)[] Unhinted =
    [
        ("7476095", "ccas19"), ("378cccb", "ccounter"),
        ("1a02457", "ctxn1"), ("1a02457", "ctxn2"), ("ffebee5", "ctxn1"), ("ffebee5", "ctxn2"),
        ("9cb0725", "ctxn1"), ("9cb0725", "ctxn2"), ("b0f8ac7", "ctxn1"), ("b0f8ac7", "ctxn2"),
        ("f22d68b", "ctxn1"), ("f22d68b", "ctxn2"), ("ac782fd", "ctxn1"), ("ac782fd", "ctxn2"),
    ];

    /// <summary>The port in each node's name, and the one that it listens on.</summary>
    private readonly (int Named, int Free)[] _ports =
        [.. Enumerable.Range(24153, 3).Select(port => (port, FreePorts.Next()))];

    private readonly TestFolder _folder = new();
    private readonly List<NodeHost> _nodes = [];

    /// <summary>The value of <c>kv.storage.journal</c>.</summary>
    private string _journal = Journals.Sqlite;

    [Theory]
    [InlineData("stopped", "a", 30)]
    [InlineData("killed", "abc", 0)]
    [InlineData("backup", "a", 30)]
    public Task Every_node_has_every_entry_of_the_latest_release(string archive, string letters, int days) =>
        AssertWhole("ac782fd", archive, letters, days);

    [Fact]
    public Task Every_node_has_every_entry_of_the_latest_release_with_segments() =>
        AssertWholeWithSegments("ac782fd", "segments", "abc", 0);

    [Theory, Needs(Need.Time), InGate]
    [InlineData("f1ccff8", "stopped", "a", 30)]
    [InlineData("f1ccff8", "killed", "abc", 0)]
    [InlineData("f1ccff8", "backup", "a", 30)]
    [InlineData("7476095", "stopped", "a", 30)]
    [InlineData("7476095", "killed", "abc", 0)]
    [InlineData("7476095", "backup", "a", 30)]
    [InlineData("378cccb", "stopped", "a", 30)]
    [InlineData("378cccb", "killed", "abc", 0)]
    [InlineData("378cccb", "backup", "a", 30)]
    [InlineData("1a02457", "stopped", "a", 30)]
    [InlineData("1a02457", "killed", "abc", 0)]
    [InlineData("1a02457", "backup", "a", 30)]
    [InlineData("ffebee5", "stopped", "a", 30)]
    [InlineData("ffebee5", "killed", "abc", 0)]
    [InlineData("ffebee5", "backup", "a", 30)]
    [InlineData("9cb0725", "stopped", "a", 30)]
    [InlineData("9cb0725", "killed", "abc", 0)]
    [InlineData("9cb0725", "backup", "a", 30)]
    [InlineData("b0f8ac7", "stopped", "a", 30)]
    [InlineData("b0f8ac7", "killed", "abc", 0)]
    [InlineData("b0f8ac7", "backup", "a", 30)]
    [InlineData("b0f8ac7", "founded", "a", 30)]
    [InlineData("f22d68b", "stopped", "a", 30)]
    [InlineData("f22d68b", "killed", "abc", 0)]
    [InlineData("f22d68b", "backup", "a", 30)]
    public Task Every_node_has_every_entry_of_earlier_ones(string commit, string archive, string letters, int days) =>
        AssertWhole(commit, archive, letters, days);

    [Fact, Needs(Need.Time), InGate]
    public Task Killed_nodes_of_the_latest_release_change_to_segments_whole() =>
        AssertWholeWithSegments("ac782fd", "killed", "abc", 0);

    [Theory, Needs(Need.Time)]
    [InlineData("f1ccff8", "stopped", "a", 30)]
    [InlineData("f1ccff8", "killed", "abc", 0)]
    [InlineData("7476095", "stopped", "a", 30)]
    [InlineData("7476095", "killed", "abc", 0)]
    [InlineData("378cccb", "stopped", "a", 30)]
    [InlineData("378cccb", "killed", "abc", 0)]
    [InlineData("1a02457", "killed", "abc", 0)]
    [InlineData("b0f8ac7", "stopped", "a", 30)]
    [InlineData("b0f8ac7", "backup", "a", 30)]
    [InlineData("b0f8ac7", "founded", "a", 30)]
    [InlineData("f22d68b", "segments", "abc", 0)]
    public Task Each_released_format_changes_to_segments_whole(
        string commit, string archive, string letters, int days) =>
        AssertWholeWithSegments(commit, archive, letters, days);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await Task.WhenAll(_nodes.Select(node => node.StopAsync()));
        _folder.Dispose();
    }

    private async Task AssertWholeWithSegments(string commit, string archive, string letters, int days)
    {
        _journal = Journals.Segments;
        await AssertWhole(commit, archive, letters, days);
        Assert.All([0, 1, 2], node => Journals.AssertOnly(Journals.Segments, DataOf(archive, node)));
    }

    /// <param name="days">Hints are still delivered on the first day; after 30, all is older than gc-grace.</param>
    private async Task AssertWhole(string commit, string archive, string letters, int days)
    {
        await Extract(commit, archive);
        var tags = commit == "f1ccff8" ? [] : TagsOf(commit, archive);
        var time = new ShiftedTime(Made[commit].AddDays(days) - DateTimeOffset.UtcNow);
        var hasZones = commit is not ("f1ccff8" or "7476095");

        await StartAll();

        var expected = archive == "founded"
            ? ReleasedRing.EntriesOfFounded(commit)
            : ReleasedRing.EntriesOf(commit, letters);
        foreach (var node in _nodes)
        {
            using var ranges = new RangeClient(node.HttpPort);
            await Eventually.Holds(
                () => ranges.Status("start=%00&cluster=1"), status => status == System.Net.HttpStatusCode.OK,
                "the ring lists", Repairs.Patience);
            await Eventually.Holds(
                async () => Difference(
                    [.. expected.Where(IsDue)], [.. (await ranges.Read("start=%00&cluster=0")).Where(IsDue)]),
                difference => difference is null, "the node itself holds all", Repairs.Patience);
            Assert.Equal(expected, await ranges.Read("start=%00&cluster=1"));
        }

        await AssertTagsHold(tags);
        if (archive is "stopped" or "founded")
            await AssertTransactionSurvives(archive, StartAll);

        Task StartAll() => Task.WhenAll(Enumerable.Range(0, 3).Select(node => Start(archive, node, hasZones, time)));

        bool IsDue((string Key, string Value) entry) => !Unhinted.Contains((commit, entry.Key));
    }

    private static string? Difference((string Key, string Value)[] expected, (string Key, string Value)[] held) =>
        expected.SequenceEqual(held)
            ? null
            : $"it lacks [{string.Join(", ", expected.Except(held).Select(entry => entry.Key))}], "
                + $"and wrongly has [{string.Join(", ", held.Except(expected).Select(entry => entry.Key))}]";

    private static string FileOf(string commit, string name) =>
        Path.Combine(Repository.Root, "tests/Released", commit, name);

    /// <summary>The ETags that the release gave out. Keys that were loaded from a snapshot share theirs.</summary>
    private static Dictionary<string, string> TagsOf(string commit, string archive) =>
        JsonNode.Parse(File.ReadAllText(FileOf(commit, "etags.json")))![archive]!
            .AsObject().ToDictionary(tag => tag.Key, tag => (string)tag.Value!);

    private async Task AssertTagsHold(Dictionary<string, string> tags)
    {
        using var client = new RawClient(new Uri($"http://127.0.0.1:{_nodes[0].HttpPort}"));
        foreach (var (key, tag) in tags)
        {
            Assert.Equal($"If-Match: {tag}", (await client.Get(key)).IfMatch);
            // A restored ring refuses conditions until it has an identity.
            var written = await Eventually.Holds(
                () => client.PutIf($"If-Match: {tag}", key, "third"), answer => (int?)answer.Status != 503,
                "the ring takes conditional writes", Repairs.Patience);
            Assert.True(written.IsSuccess, $"{key}: {written}");
            Assert.Equal(412, (int?)(await client.PutIf($"If-Match: {tag}", key, "fourth")).Status);
        }
    }

    /// <summary>Renames the first key to one that still sorts first, and restarts the ring.</summary>
    private async Task AssertTransactionSurvives(string archive, Func<Task> startAll)
    {
        var expected = await ReadRing();
        var (key, value) = expected[0];
        expected[0] = ("a", value);
        using var client = new RawClient(new Uri($"http://127.0.0.1:{_nodes[0].HttpPort}"));
        var bytes = Encoding.UTF8.GetBytes(value);
        object[] rename = [new { op = "delete", key }, new { op = "put", key = "a", value = bytes }];

        var renamed = await Eventually.Holds(
            () => client.Transact(rename), answer => !answer.IsUnserved, "a transaction is served", Repairs.Patience);

        Assert.True(renamed.IsSuccess, $"{renamed}");
        await Eventually.Holds(
            () => _nodes.TrueForAll(node => node.Replication.Ring.UsesTransactions), "all have risen");
        await Task.WhenAll(_nodes.Select(node => node.StopAsync()));
        _nodes.Clear();
        Assert.All(
            [1, 2, 3], node => Assert.Equal(6, FolderFormat.Read($"{_folder.Path}/{archive}/node{node}").Number));
        await startAll();
        Assert.Equal(expected, await ReadRing());
    }

    private async Task<List<(string Key, string Value)>> ReadRing()
    {
        using var ranges = new RangeClient(_nodes[0].HttpPort);
        await Eventually.Holds(
            async () => (await ranges.Status("start=%00&cluster=1")) == System.Net.HttpStatusCode.OK, "the ring lists");
        return await ranges.Read("start=%00&cluster=1");
    }

    private async Task Extract(string commit, string archive)
    {
        await using var file = File.OpenRead(FileOf(commit, $"{archive}.tar.gz"));
        await using var tar = new GZipStream(file, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(tar, _folder.Path, overwriteFiles: false);
    }

    private string ExtractedOf(string archive, int node) => Path.Combine(_folder.Path, archive, $"node{node + 1}");

    private string DataOf(string archive, int node) =>
        ExtractedOf(archive, node) + (archive == "backup" ? "-restored" : "");

    private async Task Start(string archive, int node, bool hasZones, TimeProvider time)
    {
        var (stored, data) = (ExtractedOf(archive, node), DataOf(archive, node));
        var settings = NodeSettings.Read(ConfigLayers.Load(
            [],
            [
                $"kv.node.data={data}", $"kv.node.remote-port={_ports[node].Named}",
                $"kv.ring.nodes={string.Join(',', _ports.Select(port => $"127.0.0.1:{port.Named}"))}",
                $"{Tcp}.public-port={_ports[node].Named}", $"{Tcp}.port={_ports[node].Free}",
                $"{Tcp}.transport-class=\"{typeof(DetourTransport).AssemblyQualifiedName}\"",
                .. _ports.Select(port => $"{Tcp}.detours.{port.Named}={port.Free}"),
                "kv.http.host=127.0.0.1", "kv.http.port=0", "kv.pbm.enabled=off", "kv.repair.interval=off",
                $"kv.storage.journal={_journal}", "kv.ring.allow-split-transactions=on", .. BusyMachine.Settings,
                .. Repairs.Quick, .. hasZones ? [$"kv.node.zone={"abc"[node]}"] : Array.Empty<string>(),
            ]));
        if (data != stored)
        {
            var (loggers, log) = (NodeErrors.Loggers, NullLogger.Instance);
            var start = new SnapshotStart(settings, new(settings, time, loggers, log), time, loggers, log);
            await new RestoreService(new(stored, Snapshots: null), settings, start, time, log)
                .StartAsync(CancellationToken.None);
        }

        var host = await NodeHost.StartAsync(settings, NodeErrors.Loggers, time);
        lock (_nodes)
            _nodes.Add(host);
    }
}
