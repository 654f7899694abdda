using KvTesting.Secure;

namespace KvCluster.Tests.Snapshots;

public sealed class SecuredRingTests
{
    [Fact]
    public async Task Keys_that_are_limited_to_the_prefix_save_and_restore_a_secured_ring()
    {
        using var secure = new TestSecureFolder();
        var (writer, port) = (secure.AddKey("app", """write = ["a/"]"""), FreePorts.Next());
        var saver = secure.AddKey("saver", """read = ["a/"], monitor = on""");
        var narrow = secure.AddKey("narrow", """write = ["a/k"]""");
        using var secured = await Cluster.Start(1, "--secure", secure.Path, "--https-port", $"{port}");
        using var kv = new Commands(new Uri($"https://localhost:{port}"));
        (kv.Variables["KV_CA"], kv.Variables["KV_API_KEY"]) = (secure.CaFile, writer);
        await kv.Succeed("put a/k saved");

        Assert.Contains("lacks the role monitor", (await kv.Run("snapshot save place --prefix a/")).With(4));
        kv.Variables["KV_API_KEY"] = saver;
        Assert.Contains("Saved 1 entry", await kv.Succeed("snapshot save place --prefix a/"));
        kv.Variables["KV_API_KEY"] = writer;
        await kv.Succeed("delete a/k");

        Assert.EndsWith("Restored 1 entry.", await kv.Succeed("snapshot restore place"));
        Assert.Equal("saved", await kv.Succeed("get a/k"));

        await kv.Succeed("put a/k mistake");
        kv.Variables["KV_API_KEY"] = saver;
        Assert.Contains("overwrite\ta/k", await kv.Succeed("snapshot restore place --key a/k --overwrite --dry-run"));
        kv.Variables["KV_API_KEY"] = narrow;
        Assert.EndsWith("Restored 1 entry.", await kv.Succeed("snapshot restore place --key a/k --overwrite"));
        Assert.Equal("saved", await kv.Succeed("get a/k"));
    }
}
