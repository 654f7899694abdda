using System.Net;
using KvCluster.Tests.Crash;
using KvTesting.Platform;

namespace KvCluster.Tests.Faults;

[Needs(Need.Mounts)]
public sealed class DiskTests
{
    private const HttpStatusCode Unavailable = HttpStatusCode.ServiceUnavailable;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    [Theory, EachJournal]
    public async Task A_full_disk_refuses_writes_serves_reads_and_heals_when_there_is_space(string journal)
    {
        using var disk = new SmallDisk(64);
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        Launch(node);
        await node.WaitUntilReady();
        using var client = new RawClient(node.Url);
        await Eventually.Holds(
            () => client.Put("before", "v"), answer => answer.IsSuccess, "a write is taken", Limit);

        disk.Fill();
        var acknowledged = await WriteUntilRefused(client);
        Assert.Equal("v", (await client.Get("before")).Body);
        foreach (var key in acknowledged)
            Assert.Equal(HttpStatusCode.OK, (await client.Get(key)).Status);

        disk.Free();
        await Eventually.Holds(
            () => client.Put("after", "v"), answer => answer.IsSuccess, "writes go on by themselves", Limit);
        await node.Kill();
        Launch(node);
        await node.WaitUntilReady();
        foreach (var key in (string[])["before", "after", .. acknowledged])
            Assert.Equal(HttpStatusCode.OK, (await client.Get(key)).Status);
    }

    [Theory, EachJournal]
    public async Task At_the_threshold_values_are_refused_and_deletes_make_room_even_after_the_last_byte_is_taken(
        string journal)
    {
        using var disk = new SmallDisk(128);
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        node.Launch($"127.0.0.1:{node.RemotePort}", "--set", "kv.storage.memtable-size=4MiB");
        await node.WaitUntilReady();
        using var client = new RawClient(node.Url);
        await Eventually.Holds(
            () => client.PutIf("If-None-Match: *", "kept", "v"), put => put.IsSuccess, "conditions work", Limit);
        var count = 0;
        while (await client.Put($"k{count++}", new string('x', 500_000)) is { Status: not Unavailable })
            Assert.InRange(count, 0, 200);

        disk.Fill();
        await Eventually.Holds(
            () => client.Put("new", "v"),
            put => put.Status == Unavailable && put.Body.Contains("min-free-space", StringComparison.Ordinal),
            "the refusal names the threshold", Limit);
        await node.WaitUntilReady();
        for (var i = 1; i < count; i++)
            await Eventually.Holds(() => client.Delete($"k{i}"), delete => delete.IsSuccess, $"k{i} is deleted", Limit);
        await Eventually.Holds(
            () => Task.FromResult(new DriveInfo(disk.Path).AvailableFreeSpace), free => free > count * 400_000L,
            "the space of the values is free", Limit);
        Assert.Equal(HttpStatusCode.Accepted, (await client.DeleteIf("If-Match: *", "k0")).Status);
        Assert.Equal("v", (await client.Get("kept")).Body);

        disk.Free();
        await Eventually.Holds(() => client.Put("new", "v"), put => put.IsSuccess, "values are taken again", Limit);
    }

    [Theory]
    [EachJournal(Signal.Terminate)]
    [EachJournal(Signal.Kill)]
    public async Task A_node_with_data_starts_on_a_full_disk_serves_reads_and_heals_when_there_is_space(
        string journal, int end)
    {
        using var disk = new SmallDisk(64);
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        Launch(node);
        await node.WaitUntilReady();
        using var client = new RawClient(node.Url);
        var keys = Enumerable.Range(0, 300).Select(i => $"before{i}").ToList();
        foreach (var key in keys)
            await Eventually.Holds(() => client.Put(key, key), answer => answer.IsSuccess, $"{key} is written", Limit);
        node.Process.Send(end);
        await node.Process.WaitForExit(Limit);
        disk.Fill();

        Launch(node);
        await node.WaitUntilReady();
        foreach (var key in keys)
            Assert.Equal(key, (await client.Get(key)).Body);
        keys = await WriteUntilRefused(client);
        await Eventually.Holds(
            () => client.Call(HttpMethod.Get, "/v0/cluster"), report => report.Body.Contains("disk-full"),
            "the report shows the full disk", Limit);
        Assert.True((await client.Call(HttpMethod.Get, "/health/ready")).IsSuccess);

        disk.Free();
        await Eventually.Holds(
            () => client.Put("after", "v"), answer => answer.IsSuccess, "writes go on by themselves", Limit);
        foreach (var key in keys)
            Assert.Equal(HttpStatusCode.OK, (await client.Get(key)).Status);
        await node.Stop();
    }

    [Theory, EachJournal]
    public async Task A_full_disk_is_reported_and_leaves_the_node_ready_even_without_a_threshold(string journal)
    {
        using var disk = new SmallDisk(64);
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        node.Launch(node.Address, [.. CrashSettings.RestlessStorage, "--set", "kv.storage.min-free-space=0"]);
        await node.WaitUntilReady();
        using var client = new RawClient(node.Url);

        disk.Fill();
        await Eventually.Holds(
            async () =>
            {
                await client.Put("k", new string('x', 500_000));
                return await client.Call(HttpMethod.Get, "/v0/cluster");
            },
            report => report.Body.Contains("disk-full"), "the report shows the full disk", Limit);
        Assert.True((await client.Call(HttpMethod.Get, "/health/ready")).IsSuccess);

        disk.Free();
        await Eventually.Holds(
            () => client.Call(HttpMethod.Get, "/v0/cluster"), report => report.Body.Contains("\"healthy\""),
            "the ring is healthy again", Limit);
    }

    [Theory, EachJournal]
    public async Task A_read_only_data_folder_is_refused_with_its_name(string journal)
    {
        NodeErrors.Expect(7);
        using var disk = new SmallDisk(64);
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        Launch(node);
        await node.WaitUntilReady();
        await node.Stop();
        disk.MakeReadOnly();

        Launch(node);
        await node.Process.WaitForExit(Limit);

        Assert.Equal(1, node.Process.ExitCode);
        Assert.Contains(node.DataFolder, node.Process.Output);
        Assert.Contains("ead-only", node.Process.Output);
        Assert.DoesNotContain("in use by another node", node.Process.Output);
    }

    [Theory, EachJournal]
    public async Task A_node_without_data_does_not_start_on_a_full_disk_and_says_so(string journal)
    {
        NodeErrors.Expect(7);
        using var disk = new SmallDisk(8);
        using var node = new Node("node", Path.Combine(disk.Path, "data")) { Journal = journal };
        disk.Fill();

        Launch(node);
        await node.Process.WaitForExit(Limit);

        Assert.Equal(1, node.Process.ExitCode);
        Assert.Contains("No space left on device", node.Process.Output);
        disk.Free();
        Launch(node);
        await node.WaitUntilReady();
    }

    /// <returns>The keys of those that were acknowledged.</returns>
    private static async Task<List<string>> WriteUntilRefused(RawClient client)
    {
        var acknowledged = new List<string>();
        var refusal = await Eventually.Holds(
            async () =>
            {
                var key = $"key{acknowledged.Count}";
                var answer = await client.Put(key, new string('x', 10_000));
                if (answer.IsSuccess)
                    acknowledged.Add(key);
                return answer;
            },
            // On a busy machine one may also come too late.
            answer => answer is { IsSuccess: false, Status: not null and not HttpStatusCode.GatewayTimeout }
                || answer.Body.Contains("full", StringComparison.Ordinal),
            "a write is refused", Limit);

        Assert.True((int?)refusal.Status >= 500, refusal.ToString());
        Assert.Contains("full", refusal.Body);
        return acknowledged;
    }

    private static void Launch(Node node) =>
        node.Launch($"127.0.0.1:{node.RemotePort}", CrashSettings.RestlessStorage);
}
