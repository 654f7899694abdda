using KvNode.Commands;
using KvNode.Tests.Commands.Secure;

namespace KvNode.Tests.Commands;

public sealed class LocalClusterTests : SecureCommandTest
{
    [Fact]
    public async Task A_fixed_cluster_port_counts_up_like_the_others()
    {
        var cluster = await LocalCluster.MakeAsync(3, [], ["kv.cluster.port=5000"], secure: false, default);
        var third = string.Join(' ', cluster.Nodes[2].Arguments);

        Assert.Contains("--cluster-port 5002", third);
        Assert.DoesNotContain("bind-port", third);
    }

    [Theory]
    [InlineData("kv.log.level=info", "60s")]
    [InlineData("kv.cluster.start-delay=5s", "5s")]
    public async Task Akka_Cluster_starts_after_a_minute_unless_the_user_has_chosen_a_delay(string set, string delay)
    {
        var cluster = await LocalCluster.MakeAsync(3, [], [set], secure: false, default);

        Assert.Equal(
            [$"kv.cluster.start-delay={delay}"],
            cluster.Nodes[0].Arguments.Where(word => word.Contains("start-delay", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_secured_cluster_shows_its_key_once_and_keeps_it_when_it_renews_an_expired_certificate()
    {
        var first = await Secured(DateTimeOffset.UtcNow.AddYears(-3));
        var second = await Secured(DateTimeOffset.UtcNow);

        var key = first.Access!.AdminKey;
        Assert.Contains($"Bearer {key}\" 'https://127.0.0.1:8445/", LocalWelcome.Of(first, default));
        Assert.Contains($"--admin --dir '{Root}'", LocalWelcome.Of(second, default));
        Assert.True(Load("127.0.0.1").Keys.Find(key)!.Admin);
        var third = string.Join(' ', second.Nodes[2].Arguments);
        Assert.Contains("--https-port 8445", third);
        Assert.Contains($"kv.access.folder={ConfigLayers.Quote(At("127.0.0.1"))}", third);
    }

    [Fact]
    public async Task A_bad_port_is_refused_before_a_key_is_made()
    {
        await Assert.ThrowsAsync<SettingsException>(() => Secured(DateTimeOffset.UtcNow, "kv.http.https-port=65535"));

        Assert.Empty(Snapshot());
    }

    private Task<LocalCluster> Secured(DateTimeOffset now, params string[] more) => LocalCluster.MakeAsync(
        3, [], [$"kv.node.data={ConfigLayers.Quote(Path.GetDirectoryName(Root)!)}", .. more], secure: true, now);
}
