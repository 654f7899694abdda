namespace KvCluster.Tests.Faults;

[Needs(Need.ShellTools, Need.Linux)]
public sealed class DescriptorTests
{
    [Fact]
    public async Task A_node_that_can_accept_no_connection_is_not_ready_until_it_can()
    {
        using var folder = new TestFolder();
        using var node = new Node("node", Path.Combine(folder.Path, "data"));
        node.Launch(node.Address);
        await node.WaitUntilReady();
        using var client = new RawClient(node.Url);
        Assert.True((await client.Call(HttpMethod.Get, "/health/ready")).IsSuccess);

        await LimitFiles(node, 3);
        var refusal = await client.Call(HttpMethod.Get, "/health/ready");
        await LimitFiles(node, 1024);

        Assert.Contains("run out of file descriptors", refusal.Body, StringComparison.Ordinal);
        await node.WaitUntilReady();
    }

    private static async Task LimitFiles(Node node, int count)
    {
        using var limit = new ChildProcess([$"--pid={node.Process.Id}", $"--nofile={count}:"], program: "prlimit");
        await limit.WaitForExit(Eventually.Patience);
        Assert.Equal(0, limit.ExitCode);
    }
}
