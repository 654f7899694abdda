using System.Globalization;
using KvTesting.Platform;
using KvTesting.Releases;

namespace KvCluster.Tests;

/// <summary>The packages, as on a machine that has nothing else of this repository.</summary>
[Collection(nameof(Packages))]
[Needs(Need.Packages)]
public sealed class PackageTests(Packages packages) : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly TestFolder _folder = new();

    private readonly int _port = FreePorts.NextTen();

    private readonly int _pbmPort = FreePorts.NextTen();

    private string Standalone => Path.GetDirectoryName(packages.StandaloneNode)!;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task One_command_in_an_empty_folder_starts_three_nodes_that_an_interrupt_ends()
    {
        // Nothing listens at the proxy's port.
        using var local = Start(
            ["-u", "no_proxy", "-u", "NO_PROXY", $"http_proxy=http://127.0.0.1:{FreePorts.Next()}",
                packages.Node, "local"]);
        await Says(local, "Ctrl+C stops all");
        Assert.True(File.Exists(Path.Combine(_folder.Path, "data", "node3", "format")), local.Output);

        RawClient[] nodes =
            [.. Enumerable.Range(_port, 3).Select(p => new RawClient(new Uri($"http://127.0.0.1:{p}")))];
        Assert.Equal(201, (int?)(await nodes[0].Put("k", "v")).Status);
        foreach (var node in nodes)
            Assert.Equal("v", (await node.Get("k")).Body);

        await Eventually.Holds(Status, said => said.Split(" ready ").Length - 1 == 3, "pbm shows three nodes", Limit);

        local.Send(Signal.Interrupt);
        await local.WaitForExit(Limit);
        Assert.Equal(0, local.ExitCode);
        foreach (var node in nodes)
        {
            Assert.Null((await node.Get("k")).Status);
            node.Dispose();
        }
    }

    [Theory, Needs(Need.Linux)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task What_the_first_release_stored_opens(bool isStandalone)
    {
        ReleasedFolder.Extract(Path.Combine(_folder.Path, "data"));
        // A library without RocksDB's functions: a node that loaded it from its working directory would fail.
        File.Copy(Path.Combine(Standalone, "libe_sqlite3.so"), Path.Combine(_folder.Path, "librocksdb.so"));
        // Without any variable nothing of an installed .NET is found.
        string[] program = isStandalone ? ["--ignore-environment", packages.StandaloneNode] : [packages.Node];
        using var node = Start([.. program, "run"]);
        await Says(node, "Ready at");

        Assert.Equal(ReleasedFolder.Entries, await ReleasedFolder.Read(new Uri($"http://127.0.0.1:{_port}")));
    }

    [Fact]
    public void The_standalone_form_has_one_build_of_RocksDB() =>
        Assert.Single(Directory.GetFiles(Standalone, "librocksdb*", SearchOption.AllDirectories));

    [Fact]
    public async Task A_refused_start_prints_its_reason_without_a_stack_trace()
    {
        NodeErrors.Expect(7);
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "data"), "a file, not a folder");
        using var node = Start([packages.StandaloneNode, "run"]);
        await node.WaitForExit(Limit);

        Assert.Equal(1, node.ExitCode);
        Assert.Contains("The node cannot run", node.Output);
        Assert.DoesNotContain(" at KvNode.", node.Output);
    }

    private async Task<string> Status()
    {
        using var pbm = new ChildProcess([$"127.0.0.1:{_pbmPort}", "kv", "status"], program: packages.Pbm);
        await pbm.WaitForExit(Limit);
        return pbm.StandardOutput;
    }

    /// <summary>In the folder of this test.</summary>
    private ChildProcess Start(string[] command) => new(
        [
            "--chdir", _folder.Path, .. command, .. BusyMachine.Arguments,
            "--http-port", _port.ToString(CultureInfo.InvariantCulture),
            "--remote-port", FreePorts.NextTen().ToString(CultureInfo.InvariantCulture),
            "--pbm-port", _pbmPort.ToString(CultureInfo.InvariantCulture),
        ],
        program: "env");

    private static async Task Says(ChildProcess node, string line) => Assert.Contains(line, await Eventually.Holds(
        () => Task.FromResult(node.Output),
        said => said.Contains(line, StringComparison.Ordinal) || node.HasExited,
        $"the program says '{line}'",
        Limit));
}
