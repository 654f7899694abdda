using System.Net;

namespace KvCluster.Tests.Faults;

[Needs(Need.Mounts)]
public sealed class VanishedFolderTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    [Theory, EachJournal]
    public async Task A_node_whose_folder_is_mounted_over_under_load_exits_and_has_kept_what_it_acknowledged(
        string journal)
    {
        NodeErrors.Expect(5, 2804);
        using var folder = new TestFolder();
        using var node = new Node("node", folder.Path) { Journal = journal };
        node.Launch(node.Address);
        await node.WaitUntilReady();
        using var client = new RawClient(node.Url);
        await Eventually.Holds(() => client.Put("key0", "v"), put => put.IsSuccess, "a write is taken", Limit);
        var writing = WriteUntilExit(node, client);

        SmallDisk.Run("mount", "-t", "tmpfs", "tmpfs", folder.Path);
        try
        {
            await node.Process.WaitForExit(Limit);
            Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
        }
        finally
        {
            SmallDisk.Run("umount", "-l", folder.Path);
        }

        Assert.Equal(1, node.Process.ExitCode);
        Assert.Contains("is gone: it or its folder was deleted, moved, unmounted or mounted over", node.Process.Output);
        var acknowledged = await writing;
        node.Launch(node.Address);
        await node.WaitUntilReady();
        foreach (var key in acknowledged)
            Assert.Equal(HttpStatusCode.OK, (await client.Get(key)).Status);
    }

    private static async Task<List<string>> WriteUntilExit(Node node, RawClient client)
    {
        List<string> acknowledged = ["key0"];
        while (node.IsRunning)
        {
            var key = $"key{acknowledged.Count}";
            if ((await client.Put(key, "v")).IsSuccess)
                acknowledged.Add(key);
        }

        return acknowledged;
    }
}
