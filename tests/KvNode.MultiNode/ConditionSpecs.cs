using System.Net;
using KvTesting.Postgres;

namespace KvNode.MultiNode;

/// <summary>Conditional writes over HTTP, on rings of several sizes and kinds of storage.</summary>
[Collection(nameof(SharedRing))]
public sealed class ConditionSpecs(SharedRing ring) : IAsyncLifetime
{
    private const string Absent = "If-None-Match: *";
    private const string Present = "If-Match: *";

    private readonly TestCluster _cluster = TestCluster.Empty();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public Task Each_condition_holds_through_every_node() => LiveAndDie("conditions", ring.Cluster.Nodes);

    [Fact]
    public Task No_increment_by_racing_conditional_writes_is_lost_or_doubled() => Count(ring.Cluster.Nodes);

    [Theory, Needs(Need.Time)]
    [InlineData(1, 0)]
    [InlineData(2, 0)]
    [InlineData(3, 1)]
    public async Task Conditions_hold_through_every_node_and_also_with_a_minority_down(int size, int down)
    {
        await Start(size, $"kv.replication.default-from={size}");
        await LiveAndDie("k", _cluster.Nodes);
        await Count(_cluster.Nodes);

        await Task.WhenAll(_cluster.Nodes.Take(down).Select(node => node.Stop()));

        await LiveAndDie("k", [.. _cluster.Nodes.Skip(down)]);
    }

    [Fact]
    public async Task An_expired_value_is_absent_and_a_renewal_sets_the_time_anew()
    {
        var (first, second) = (ring.Cluster[0].Client, ring.Cluster[1].Client);
        var taken = await Is(201, first.PutIf(Absent, "lease", "first", "ttl=60000ms"));
        await Is(412, second.PutIf(Absent, "lease", "second", "ttl=60000ms"));

        var renewed = await Is(201, first.PutIf(taken.IfMatch, "lease", "first", "ttl=200ms"));

        await Eventually.Holds(
            () => first.Get("lease"), get => get.Status == HttpStatusCode.NotFound, "it expires", Repairs.Patience);
        Assert.Null((await Is(412, first.PutIf(renewed.IfMatch, "lease", "first", "ttl=60000ms"))).Version);
        var next = await Is(201, second.PutIf(Absent, "lease", "second", "ttl=60000ms"));
        Assert.True(next.Version > renewed.Version, "the fencing token has not risen");
    }

    [Fact, Needs(Need.Time)]
    public Task A_lifted_value_keeps_its_ETag_and_its_expiry_through_restarts() => LiftAndRestart(() => []);

    [Fact, Needs(Need.Postgres)]
    public Task In_PostgreSQL_a_lifted_value_keeps_its_ETag_and_its_expiry_through_restarts() =>
        LiftAndRestart(NewSchema);

    [Fact, Needs(Need.Time)]
    public async Task Plain_writes_of_a_hot_key_succeed_while_one_of_three_nodes_is_stopped()
    {
        const int Rounds = 400;
        await Start(3);
        await _cluster[2].Stop();
        var clients = new[] { _cluster[0].Client, _cluster[1].Client };

        var puts = Task.WhenAll(clients.Select(client => Failures(() => client.Put("hot", "v"))));
        var gets = Task.WhenAll(clients.Select(client => Failures(() => client.Get("hot"))));

        var failed = (await puts).SelectMany(answers => answers).ToList();
        Assert.True(failed.Count < 2 * Rounds * 0.005, $"{failed.Count} PUTs failed, as {failed.FirstOrDefault()}");
        Assert.All(await gets, Assert.Empty);

        static async Task<List<Answer>> Failures(Func<Task<Answer>> request)
        {
            var answers = new List<Answer>();
            while (answers.Count < Rounds)
                answers.Add(await request());
            return answers.FindAll(answer => answer.ReadOutcome != Outcome.Acknowledged);
        }
    }

    private async Task LiftAndRestart(Func<string[]> newStorage)
    {
        var storage = new[] { _cluster.Add(), _cluster.Add(), _cluster.Add() }
            .ToDictionary(node => node, _ => newStorage());
        await StartAll(node => storage[node]);
        await LiveAndDie("other", _cluster.Nodes);
        var put = await Is(201, _cluster[0].Client.Put("k", "v", "ack=3&ttl=600000ms"));
        var before = (await _cluster.Held("k"))[0]!;

        await _cluster.Inspector.AbandonBallot(_cluster[0].Address, before);
        await Eventually.Holds(
            () => _cluster.Held("k"), held => held.All(entry => entry!.IsLifted), "it is lifted", Repairs.Patience);
        await Task.WhenAll(_cluster.Nodes.Select(node => node.Stop()));
        await StartAll(node => storage[node]);

        Assert.All(await _cluster.Held("k"), entry => Assert.Equal(
            (true, before.Tag, before.ExpiresAt), (entry!.IsLifted, entry.Tag, entry.ExpiresAt)));
        Assert.Equal(put.Version, (await Is(200, _cluster[1].Client.Get("k"))).Version);
        Assert.Equal(put.Version, (await Is(412, _cluster[2].Client.PutIf(Absent, "k", "w"))).Version);
        await Is(201, _cluster[2].Client.PutIf(put.IfMatch, "k", "w"));
        await Count(_cluster.Nodes);
    }

    /// <summary>Takes a key without a value through each condition, true and false, with the nodes in turn.</summary>
    private static async Task LiveAndDie(string key, IReadOnlyList<TestNode> nodes)
    {
        var turn = 0;
        RawClient Next() => nodes[turn++ % nodes.Count].Client;

        Assert.Null((await Is(412, Next().PutIf(Present, key, "no"))).Version);
        var created = await Is(201, Next().PutIf(Absent, key, "created"));
        Assert.Equal(created.Version, (await Is(412, Next().PutIf(Absent, key, "no"))).Version);
        var changed = await Is(201, Next().PutIf(created.IfMatch, key, "changed"));
        Assert.Equal(changed.Version, (await Is(412, Next().DeleteIf(created.IfMatch, key))).Version);
        var read = await Is(200, Next().Get(key));
        Assert.Equal(("changed", changed.Version), (read.Body, read.Version));
        var plain = await Is(201, Next().Put(key, "plain"));
        Assert.Equal(plain.Version, (await Is(412, Next().PutIf(changed.IfMatch, key, "no"))).Version);
        var replaced = await Is(201, Next().PutIf(Present, key, "replaced"));
        var deleted = await Is(202, Next().DeleteIf(replaced.IfMatch, key));
        Assert.Null((await Is(412, Next().PutIf(deleted.IfMatch, key, "no"))).Version);
        await Is(404, Next().Get(key));

        var tags = new[] { created, changed, plain, replaced, deleted }.Select(answer => answer.Version).ToList();
        Assert.Equal(tags.Distinct().Order(), tags);
    }

    private static async Task Count(IEnumerable<TestNode> nodes)
    {
        await using var load = new CounterLoad([.. nodes.Select(node => node.Client)], clients: 6);
        await load.WaitForProgress(20);
        await load.StopAndCheck();
    }

    private static async Task<Answer> Is(int status, Task<Answer> request)
    {
        var answer = await request;
        Assert.True(status == (int?)answer.Status, $"expected {status}, got {answer}");
        return answer;
    }

    private static string[] NewSchema() =>
    [
        "kv.storage.provider=postgres", $"kv.storage.postgres.schema=kv_{Guid.NewGuid():n}",
        $"kv.storage.postgres.connection-string={ConfigLayers.Quote(PostgresServer.Shared.ConnectionString)}",
    ];

    private Task Start(int size, params string[] settings)
    {
        while (_cluster.Nodes.Count < size)
            _cluster.Add();
        return StartAll(_ => settings);
    }

    private async Task StartAll(Func<TestNode, string[]> settings)
    {
        await Task.WhenAll(_cluster.Nodes.Select(node => _cluster.Start(node, [.. Repairs.Quick, .. settings(node)])));
        await _cluster.Nodes.AreFounded();
    }
}
