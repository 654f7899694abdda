namespace KvCluster.Tests.Data;

/// <summary>Prefixes, folders, sizes, expiry changes and bounds, on every system.</summary>
[Collection(nameof(SharedRing))]
public sealed class EverydayCommandTests(SharedRing ring) : IDisposable
{
    private readonly Commands _kv = new(ring.Cluster[0].Url);

    public void Dispose() => _kv.Dispose();

    [Fact]
    public async Task A_prefix_is_deleted_but_not_by_a_dry_run()
    {
        await Put("-purge/a", "-purge/b/c", "-purge0");

        var dry = await _kv.Succeed("delete --prefix=-purge/ --dry-run");

        Assert.Equal(
            "-purge/a|-purge/b/c|Would delete 2 keys. Nothing was deleted.",
            string.Join('|', dry.Split('\n').Order(StringComparer.Ordinal)));
        Assert.Equal("2", await _kv.Succeed("delete --prefix=-purge/"));
        Assert.Equal("""{"prefix":"-purge/","deleted":0}""", await _kv.Succeed("delete --prefix=-purge/ --json"));
        Assert.Equal("-purge0", await _kv.Succeed("list -- -purge"));
    }

    [Fact]
    public async Task A_folder_is_listed_once_and_only_while_it_has_a_key()
    {
        await Put("tree/a", "tree/b/1", "tree/b/2", "tree/b/3/4", "tree/c/gone", "tree/d/1", "tree/e");
        await _kv.Succeed("delete tree/c/gone");

        Assert.Equal("tree/a\ntree/b/\ntree/d/\ntree/e", await _kv.Succeed("list tree/ --delimiter /"));
        Assert.Equal(
            """{"folder":"tree/d/"}""", await _kv.Succeed("list tree/ --delimiter / --after tree/b/ --limit 1 --json"));
    }

    [Fact]
    public async Task Usage_counts_each_value_once()
    {
        await Put("du/a/1", "du/a/2/3", "du/b/1", "du/c");

        var usage = JsonNode.Parse(await _kv.Succeed("usage du/ --limit 1 --json"))!;

        Assert.Equal((4, 24), ((int)usage["keys"]!, (int)usage["bytes"]!));
        Assert.Equal("""[{"folder":"du/a/","keys":2,"bytes":14}]""", usage["folders"]!.ToJsonString());
        Assert.Equal("""[{"key":"du/a/2/3","bytes":8}]""", usage["largest"]!.ToJsonString());
    }

    [Fact]
    public async Task An_expiry_is_set_and_removed_and_the_value_stays()
    {
        var old = JsonNode.Parse(await _kv.Succeed("put expiring/k v --json"))!["version"];

        Assert.Contains("expiresAt", await _kv.Succeed($"expire expiring/k 1h --if-version {old} --json"));
        Assert.Contains("has version", (await _kv.Run($"expire expiring/k 1ms --if-version {old}")).With(6));
        Assert.Contains("expiresAt", await _kv.Succeed("get expiring/k --json"));
        Assert.Equal("", await _kv.Succeed("expire expiring/k never"));
        Assert.Matches(
            """^{"key":"expiring/k","value":"v","version":"\w{16}"}$""", await _kv.Succeed("get expiring/k --json"));
        Assert.Contains("has no value", (await _kv.Run("expire expiring/none 1h")).With(5));
    }

    [Fact]
    public async Task A_counter_stays_within_its_bounds()
    {
        Assert.Equal("3", await _kv.Succeed("increment bounded/n 3 --max 3"));
        Assert.EndsWith(
            "is 3, and adding 1 would pass --max 3.", (await _kv.Run("increment bounded/n --max 3")).With(6));
        Assert.EndsWith(
            "is 3, and adding -5 would pass --min -1.", (await _kv.Run("increment bounded/n -5 --min -1")).With(6));
        Assert.Equal("-1", await _kv.Succeed("increment bounded/n -4 --min -1"));
    }

    /// <summary>Each key is its own value.</summary>
    private async Task Put(params string[] keys)
    {
        using var http = new HttpClient { BaseAddress = ring.Cluster[0].Url };
        foreach (var key in keys)
        {
            using var body = new StringContent(key);
            using var answer = await http.PutAsync($"/v0/entity?id={Uri.EscapeDataString(key)}", body);
            answer.EnsureSuccessStatusCode();
        }
    }
}
