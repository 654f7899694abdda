using System.Diagnostics;
using KvTesting.Secure;

namespace KvCluster.Tests.Bulk;

[Collection(nameof(SharedRing))]
public sealed class CopyTests(SharedRing ring) : IDisposable
{
    private readonly Entries _entries = new(ring.Cluster[0].Url);
    private readonly Commands _kv = new(ring.Cluster[0].Url);

    public void Dispose()
    {
        _entries.Dispose();
        _kv.Dispose();
    }

    [Fact]
    public async Task A_prefix_is_renamed_with_every_byte_and_expiry()
    {
        string[] keys = ["", "ключ +%&=", "😀", "\0\u001B[2J\n", "\uFEFF\uFFFF"];
        await Task.WhenAll(
        [
            .. keys.Select(key => _entries.Put($"copied/{key}", [0xFF, 0, .. Encoding.UTF8.GetBytes(key)])),
            _entries.Put("copied/empty", [], ttl: 3_600_000),
            _entries.Put("copied", [1]),
        ]);
        var old = await _entries.Under("copied/");
        var clock = Stopwatch.StartNew();

        var listed = await _kv.Succeed("copy --prefix copied/ --to-prefix renamed/ --dry-run --timeout 1m");
        var said = await _kv.Succeed("copy --prefix copied/ --to-prefix renamed/ --timeout 1m");
        await _kv.Succeed("delete --prefix copied/ --timeout 1m");

        Assert.Contains("create\trenamed/\\x00\\x1b[2J\\n\n", listed);
        Assert.EndsWith("Copied 6 entries.", said);
        var copy = await _entries.Under("renamed/");
        Assert.Equal(old.Select(entry => (entry.Key, entry.Value)), copy.Select(entry => (entry.Key, entry.Value)));
        // A ttl begins when its put arrives.
        var delay = copy.Select(entry => entry.ExpiresAt).OfType<long>().Single() - old.Max(entry => entry.ExpiresAt);
        Assert.InRange(delay!.Value, -1000, clock.ElapsedMilliseconds + 1000);
        Assert.Equal("", _kv.Files);
    }

    [Fact]
    public async Task Another_node_of_the_ring_is_no_other_ring()
    {
        var ending = await _kv.Run($"copy --prefix self/ --to-url {ring.Cluster[4].Url} --overwrite --timeout 1m");

        Assert.Contains("leads to the source's own ring", ending.With(2));
    }

    [Fact]
    public async Task A_redirect_of_the_destination_is_not_followed()
    {
        await using var server = new ScriptedServer(
            $"HTTP/1.1 307 X\r\nLocation: {ring.Cluster[0].Url}v0/keys\r\nConnection: close\r\n\r\n");

        var ending = await _kv.Run($"copy --prefix moved/ --to-prefix away/ --to-url {server.Url} --timeout 2s");

        Assert.Matches("Cannot use the destination.*307", ending.Said);
    }

    [Fact]
    public async Task A_secured_ring_gets_only_its_own_api_key_and_ca_and_rights_to_the_prefixes_suffice()
    {
        using var secure = new TestSecureFolder();
        var reader = secure.AddKey("reader", """read = ["from/"]""");
        var (writer, port) = (secure.AddKey("writer", """write = ["from/", "to/"]"""), FreePorts.Next());
        using var secured = await Cluster.Start(1, "--secure", secure.Path, "--https-port", $"{port}");
        var url = $"https://localhost:{port}";
        await _entries.Put("from/k", "v"u8.ToArray());
        // Both would be good for the destination.
        (_kv.Variables["KV_CA"], _kv.Variables["KV_API_KEY"]) = (secure.CaFile, writer);
        _kv.Variables["KV_TO_API_KEY"] = "";

        var untrusted = await _kv.Run($"copy --prefix from/ --to-url {url} --timeout 5s");
        var unauthorized = await _kv.Run($"copy --prefix from/ --to-url {url} --to-ca $KV_CA");
        (_kv.Variables["KV_API_KEY"], _kv.Variables["KV_TO_API_KEY"]) = (reader, writer);
        await _kv.Succeed($"copy --prefix from/ --to-url {url} --to-ca $KV_CA");
        await _kv.Succeed($"copy --prefix from/ --url {url} --to-prefix to/ --to-url {url} --to-ca $KV_CA");

        Assert.Contains("certificate", untrusted.With(3));
        Assert.Contains("Check KV_TO_API_KEY.", unauthorized.With(4));
        _kv.Variables["KV_API_KEY"] = writer;
        Assert.Equal("v", await _kv.Succeed($"get to/k --url {url}"));
    }
}
