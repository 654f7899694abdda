using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Python;

/// <summary>Programs that use the wheel lose a node. The clients have the users' time limits.</summary>
[Collection(nameof(UserEnvironment))]
[Needs(Need.Python, Need.PythonPackaging)]
public sealed class FailoverTests(UserEnvironment environment)
{
    /// <summary>The clients take the nodes in turn, so all of them use the node that is killed.</summary>
    [Fact]
    public async Task A_history_through_both_styles_is_linearizable_across_a_killed_node()
    {
        await environment.Installed;
        using var cluster = await Cluster.Start(new RingOptions { JoinsCluster = false });
        using var program = environment.Start(ClientVariables.For(cluster), "history.py");
        await program.Repeats("before");

        await cluster[0].Kill();
        await program.Repeats("after");

        await program.Finish();
        await RecordedCall.MustBeLinearizable(Path.Combine(environment.Folder, "history.json"));
    }

    /// <summary>Each node has its turn, so one of them is the node that the site relies on.</summary>
    [Fact]
    public async Task A_new_Django_project_keeps_a_login_across_a_killed_node()
    {
        await environment.Installed;
        using var cluster = await Cluster.Start(new RingOptions { Nodes = 3, JoinsCluster = false });
        using var site = new DjangoSite(environment);
        await site.Start(cluster);
        await site.LogIn();

        foreach (var node in cluster.Nodes)
        {
            await node.Kill();
            Assert.True(await site.IsLoggedIn(), $"the login was lost with {node.Name}");
            await cluster.Restart(node);
        }

        using var http = cluster.NewHttpClient();
        var keys = await http.GetStringAsync(new Uri(cluster[0].Url, "/v0/keys?prefix=django/"));
        Assert.Contains("django.contrib.sessions", keys, StringComparison.Ordinal);
    }
}
