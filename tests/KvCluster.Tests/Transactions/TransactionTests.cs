using static KvCluster.Tests.Transactions.TransactionCalls;

namespace KvCluster.Tests.Transactions;

[Collection(nameof(SharedRing))]
public sealed class TransactionTests(SharedRing ring)
{
    private const int MaxValueSize = 1 << 20;

    private RawClient First => ring.Clients[0];

    private RawClient Second => ring.Clients[1];

    [Fact]
    public async Task A_node_that_holds_none_of_the_keys_applies_all_operations_or_none()
    {
        var (lease, old, renamed) = (await KeyElsewhere("lease"), await KeyElsewhere("old"), await KeyElsewhere("new"));
        var held = (string)(await First.Commit(Put(lease, "mine"), Put(old, "v")))[0]!["version"]!;

        var refusal = JsonNode.Parse(await Expect(412, () => First.Transact(Rename(holder: "yours"))))!;

        Assert.Equal((2, held), ((int)refusal["operation"]!, (string)refusal["version"]!));
        await Expect(404, () => Second.Get(renamed));
        Assert.Equal("v", await Expect(200, () => Second.Get(old)));

        var results = await First.Commit(Rename(holder: "mine"));

        Assert.Equal([202, 201, 200], results.Select(result => (int)result!["status"]!));
        await Expect(404, () => Second.Get(old));
        var read = await Second.Get(renamed);
        Assert.Equal(("v", (string)results[1]!["version"]!), (read.Body, $"{read.Version:x16}"));

        object[] Rename(string holder) =>
            [Delete(old), Put(renamed, "v"), new { op = "check", key = lease, ifValue = Bytes(holder) }];
    }

    [Fact]
    public async Task The_largest_transaction_commits_also_while_a_view_keeps_what_it_replaces()
    {
        const string prefix = "tx/largest/";
        string[] names = [.. Enumerable.Range(0, 128).Select(i => $"{i:000}".PadRight(1024 - prefix.Length, 'k'))];
        await First.Commit(names.Select(name => Put(prefix + name, Value(name, 'a'))));
        var view = await Second.OpenView(prefix);

        await First.Commit(names.Select(name => Put(prefix + name, Value(name, 'b'))));

        var read = await Second.Commit(names.Select(name => Get(prefix + name)));
        Assert.Equal(names.Select(name => Value(name, 'b')), read.Select(ValueOf));
        Assert.Equal(names.Select(name => $"{name}={Value(name, 'a')}"), await Second.Under(prefix, view));
        await Second.CloseView(view);

        static string Value(string name, char filler) => name.PadRight(MaxValueSize / 128, filler);
    }

    [Fact]
    public async Task Present_values_that_are_too_large_refuse_a_transaction_and_nothing_changes()
    {
        const string prefix = "tx/heavy/";
        string[] keys = [.. Enumerable.Range(0, 6).Select(i => $"{prefix}{i}")];
        foreach (var key in keys)
            await Expect(201, () => First.Put(key, new string('v', MaxValueSize)));
        var before = await Versions();

        await Expect(413, () => First.Transact(keys.Select(Get).Append(Put($"{prefix}new", "v"))));
        await Expect(413, () => First.Transact(keys.Select(Delete)));

        Assert.Equal(before, await Versions());
        foreach (var half in keys.Chunk(3))
            await Second.Commit(half.Select(Delete));
        Assert.Empty(await Second.Under(prefix));

        async Task<List<string>> Versions() =>
            (await Second.List(prefix)).ConvertAll(entry => $"{entry["key"]} {entry["version"]}");
    }

    [Fact]
    public async Task A_watcher_sees_the_puts_and_deletes_of_transactions()
    {
        using var watcher = new Watcher("tx/seen/");
        await watcher.Connect(ring.Urls[2]);
        Assert.Equal("", await watcher.Synced());

        await First.Commit(Put("tx/seen/a", "1"), Put("tx/seen/b", "2"));
        await watcher.Reaches("tx/seen/a=1 tx/seen/b=2");

        await Second.Commit(Delete("tx/seen/a"), Put("tx/seen/b", "3"), Put("tx/seen/c", "4"));
        await watcher.Reaches("tx/seen/b=3 tx/seen/c=4");
    }

    [Fact]
    public async Task Each_put_of_a_transaction_expires_by_its_own_ttl()
    {
        await First.Commit(
            new { op = "put", key = "tx/ttl/brief", value = Bytes("v"), ttl = "200ms" },
            new { op = "put", key = "tx/ttl/long", value = Bytes("v"), ttl = "3600000ms" },
            Put("tx/ttl/lasting", "v"));

        await Eventually.Holds(
            () => Second.Transact(new { op = "check", key = "tx/ttl/brief", ifNoneMatch = "*" }),
            check => check.IsSuccess, "the brief value expires", Eventually.Patience);

        var results = await Second.Commit(Get("tx/ttl/long"), Get("tx/ttl/lasting"));
        Assert.Equal(["v", "v"], results.Select(ValueOf));
        Assert.Equal([true, false], results.Select(result => result!["expiresAt"] is not null));
    }

    /// <summary>A key of which the first node has no copy.</summary>
    private async Task<string> KeyElsewhere(string name)
    {
        for (var i = 0; ; i++)
        {
            if (!(await ring.Cluster.ReplicasOf($"tx/{name}{i}")).Contains(ring.Cluster[0]))
                return $"tx/{name}{i}";
        }
    }
}
