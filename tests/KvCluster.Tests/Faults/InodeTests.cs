namespace KvCluster.Tests.Faults;

[Needs(Need.Mounts)]
public sealed class InodeTests
{
    private const string Cause = "the disk has run out of inodes";

    [Theory, EachJournal]
    public async Task A_disk_without_inodes_is_not_called_full_and_the_node_heals_when_it_has_some(string journal)
    {
        NodeErrors.Expect(2481);
        using var disk = new SmallDisk(4096);
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        node.Launch(node.Address, "--set", "kv.storage.memtable-size=4MiB");
        await node.WaitUntilReady();
        using var client = new RawClient(node.Url);

        disk.UseUpInodes();

        await Shell.Says(node.Process, "[2476]");
        await NamesTheCause(() => client.Put("k", new string('x', 500_000)));
        await NamesTheCause(() => client.Call(HttpMethod.Get, "/health/ready"));
        await NamesTheCause(() => client.Call(HttpMethod.Get, "/v0/cluster"));
        await Shell.Says(node.Process, Cause);

        disk.AddInodes();

        await Shell.Says(node.Process, "[2477]");
        await Eventually.Holds(() => client.Put("k", "v"), put => put.IsSuccess, "writes go on", Eventually.Patience);
        Assert.DoesNotContain("disk is full", node.Process.Output, StringComparison.Ordinal);
    }

    [Theory, EachJournal]
    public async Task A_start_without_inodes_says_so(string journal)
    {
        NodeErrors.Expect(7);
        using var disk = new SmallDisk(4096);
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        disk.UseUpInodes();

        node.Launch(node.Address);

        await node.Process.WaitForExit(Eventually.Patience);
        Assert.Contains(Cause, node.Process.Output, StringComparison.Ordinal);
    }

    private static Task<Answer> NamesTheCause(Func<Task<Answer>> ask) => Eventually.Holds(
        ask, answer => answer.Body.Contains(Cause, StringComparison.Ordinal), "the answer names the inodes",
        Eventually.Patience, everyMs: 100);
}
