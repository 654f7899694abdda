namespace KvCluster.Tests.Releases;

/// <summary>Watches in a ring of three that still has nodes of a released commit.</summary>
internal static class MixedRingWatches
{
    public static async Task SayWhyNotWithOneUpgraded(Node upgraded, Node former)
    {
        using var watcher = new Watcher("watched/");
        await watcher.Connect(upgraded.Url);

        var problem = await watcher.Until("end");

        Assert.Contains($"127.0.0.1:{former.RemotePort}", problem);
        Assert.Contains("release", problem);
    }

    public static async Task SeeWrite(Node watched, Node through, string prefix)
    {
        using var watcher = new Watcher(prefix);
        using var writer = new RawClient(through.Url);
        await watcher.Connect(watched.Url);
        Assert.Equal("", await watcher.Synced());

        Assert.True((await writer.Put($"{prefix}a", "1")).IsSuccess);

        await watcher.Reaches($"{prefix}a=1");
    }

    public static async Task WorkWithTwoUpgraded(Node upgraded, Node former)
    {
        using var watcher = new Watcher("watched/");
        using RawClient poller = new(upgraded.Url), writer = new(former.Url);
        var poll = poller.Poll("watched/a", seen: null);
        await watcher.Connect(upgraded.Url);
        Assert.Equal("", await watcher.Synced());

        Assert.True((await writer.Put("watched/a", "1")).IsSuccess);

        await watcher.Reaches("watched/a=1");
        Assert.Equal("1", (await poll).Body);
        Assert.Contains("no-such-route", (await writer.Poll("watched/a", seen: null)).Body);
    }
}
