using KvNode.Commands;

namespace KvNode.Tests.Commands;

public sealed class LocalClusterTests
{
    [Fact]
    public void A_fixed_cluster_port_counts_up_like_the_others()
    {
        var third = string.Join(' ', LocalCluster.Make(3, [], ["kv.cluster.port=5000"]).Nodes[2].Arguments);

        Assert.Contains("--cluster-port 5002", third);
        Assert.DoesNotContain("bind-port", third);
    }
}
