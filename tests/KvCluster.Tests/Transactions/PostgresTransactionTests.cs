using KvTesting.Postgres;
using static KvCluster.Tests.Transactions.TransactionCalls;

namespace KvCluster.Tests.Transactions;

[Needs(Need.Postgres)]
public sealed class PostgresTransactionTests
{
    [Fact]
    public async Task Writes_transactions_and_an_open_view_outlive_kill_9_of_all_nodes_on_one_server()
    {
        var settings = PostgresTests.ConfiguredFor(PostgresServer.Shared);
        using var cluster = await Cluster.Start(2, settings);
        using var first = new RawClient(cluster[0].Url);
        using var second = new RawClient(cluster[1].Url);
        await first.Commit(Put("p/a", "1"), Put("p/b", "2"));
        var view = await second.OpenView("p/");
        await first.Commit(Delete("p/a"), Put("p/b", "3"), Put("p/c", "4"));
        await Expect(201, () => first.Put("k", "v", "ack=2&from=2"));

        await Task.WhenAll(cluster.Nodes.Select(node => node.Kill()));
        await cluster.StartStopped(settings);

        foreach (var node in (RawClient[])[first, second])
            Assert.Equal("v", await Expect(200, () => node.Get("k", "ack=2&from=2")));
        Assert.Empty(Directory.EnumerateFiles(cluster[0].DataFolder, "journal.db*"));
        Assert.Equal(["b=3", "c=4"], await second.Under(prefix: "p/"));
        await first.Commit(Put("p/a", "5"), new { op = "delete", key = "p/b", ifValue = Bytes("3") });
        Assert.Equal(["k=v", "p/a=5", "p/c=4"], await second.Under(prefix: ""));
        Assert.Equal(["a=1", "b=2"], await second.Under("p/", view));
        await first.CloseView(view);
        await Expect(410, () => second.Call(HttpMethod.Get, $"/v0/keys?prefix=p/&view={view}"));
    }
}
