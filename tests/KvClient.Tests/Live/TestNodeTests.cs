using Akka.Kv.Testing;
using KvTesting.Platform;

namespace Akka.Kv.Client.Tests.Live;

public sealed class TestNodeTests
{
    private readonly KvTestNodeOptions _options = new() { NodeAssembly = KvNodeBinary.Path };

    [Fact]
    public async Task Nodes_start_side_by_side_share_nothing_and_leave_nothing()
    {
        var starting = KvTestNode.StartAsync(_options);
        await using var one = await KvTestNode.StartAsync(_options);
        await using var two = await starting;

        await using (var lease = await ((IKvClient)one.Client).AcquireLeaseAsync("k"))
        {
            Assert.Null(await ((IKvClient)one.Client).TryAcquireLeaseAsync("k"));
            Assert.Null(await two.Client.GetAsync(lease.Key));
        }

        Assert.NotEmpty(Directory.GetFileSystemEntries(one.Folder));
        using var process = Process.GetProcessById(one.ProcessId);
        await one.DisposeAsync();

        Assert.False(Directory.Exists(one.Folder));
        Assert.True(process.HasExited);
        Assert.Contains(one.ConnectionString, one.Log);
        Assert.DoesNotContain(" error ", one.Log + two.Log);
    }

    [Fact, Needs(Need.Linux)]
    public async Task A_node_is_told_to_end_with_its_parent()
    {
        await using var node = await KvTestNode.StartAsync(_options);

        Assert.Contains("--end-with-stdin", LinuxProcess.Of(node.ProcessId).CommandLine);
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task A_node_that_ends_with_its_parent_leaves_an_interrupt_to_the_parent()
    {
        using var folder = new TestFolder();
        string[] run =
        [
            KvNodeBinary.Path, "run", "--end-with-stdin", "--data", folder.Path,
            "--http-port", "0", "--remote-port", "0", "--pbm-port", "0",
        ];
        using var node = new ChildProcess(run, hasInput: true);
        // The node logs only once it handles signals, and the rest of its start gives this one time to arrive.
        await Eventually.Holds(() => node.Output.Length > 0, "the node logs");

        node.Send(Signal.Interrupt);
        await Eventually.Holds(() => node.HasExited || node.Output.Contains("Ready at"), "the node is ready");
        node.Input.Close();
        await node.WaitForExit(Eventually.Patience);

        Assert.Contains("Stopping on end of standard input", node.Output);
    }

    [Fact]
    public async Task A_failed_start_is_explained_by_the_log()
    {
        _options.Settings["kv.storage.durability"] = "sometimes";

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => KvTestNode.StartAsync(_options));

        Assert.Matches("(?s)exited with code 2.*kv.storage.durability", failure.Message);
    }

    [Fact]
    public async Task A_slow_start_names_the_limit()
    {
        _options.StartTimeout = TimeSpan.Zero;

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => KvTestNode.StartAsync(_options));

        Assert.Contains("StartTimeout", failure.Message);
    }

    [Theory]
    [InlineData("kv.node.data", "elsewhere")]
    [InlineData("kv.log.level", "error")]
    public async Task A_setting_that_a_test_node_cannot_take_is_refused(string key, string value)
    {
        _options.Settings[key] = value;

        var failure = await Assert.ThrowsAsync<ArgumentException>(() => KvTestNode.StartAsync(_options));

        Assert.Contains(key, failure.Message);
    }
}
