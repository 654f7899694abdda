using KvTesting.Secure;

namespace Akka.Kv.Client.Tests.Live;

public sealed class SecureTests
{
    [Fact]
    public async Task A_secured_node_needs_its_authority_and_a_key_with_the_role()
    {
        using var secure = new TestSecureFolder();
        using var other = new TestSecureFolder();
        var shopKey = secure.AddKey("shop", "write = [\"shop/\"]");
        var port = FreePorts.Next();
        using var cluster = await Cluster.Start(1, "--secure", secure.Path, "--https-port", $"{port}");
        using var shop = Connect(secure.CaFile, shopKey);

        await shop.PutAsync("shop/1", "v");

        Assert.Equal("v", (await shop.WatchAsync("shop/1").FirstAsync())!.AsText());
        Assert.Equal("forbidden", (await Assert.ThrowsAsync<KvRefusedException>(() => shop.GetAsync("x"))).ProblemType);
        using var stranger = Connect(secure.CaFile, "unknown");
        await Assert.ThrowsAsync<KvRefusedException>(() => stranger.GetAsync("shop/1"));
        foreach (var authority in (string?[])[other.CaFile, null])
        {
            using var distrustful = Connect(authority, shopKey);
            var error = await Assert.ThrowsAsync<KvUnavailableException>(() => distrustful.PutAsync("shop/1", "w"));
            Assert.Contains("in 1 attempt. TLS with", error.Message);
        }

        KvClient Connect(string? authority, string key)
        {
            var options = Clients.OptionsFor([$"https://127.0.0.1:{port}"]);
            options.CertificateAuthorityFile = authority;
            options.ApiKey = key;
            return new(options);
        }
    }
}
