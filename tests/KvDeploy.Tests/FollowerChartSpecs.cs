using CliWrap.Exceptions;
using k8s;
using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>The chart's follower as it is rendered. <see cref="FollowerPodSpecs"/> runs it.</summary>
[Needs(Need.Helm)]
public sealed class FollowerChartSpecs
{
    private const string Follows = "--set=snapshots.follow=true,snapshots.place=s3://bucket/kv";

    [Fact]
    public async Task It_is_one_pod_that_nothing_takes_for_a_node_or_another_ring_s_follower_and_changes_no_node()
    {
        var (without, chart) = (await Chart.Render(), await Chart.Render(Follows, "--set=networkPolicy.enabled=true"));
        var other = await Chart.Render(Follows, "--set=nameOverride=other");

        Assert.Empty(without.All<V1Deployment>("Deployment"));
        Assert.Empty(chart.All<V1CronJob>("CronJob"));
        Assert.Equal(KubernetesYaml.Serialize(without.Set), KubernetesYaml.Serialize(chart.Set));
        Assert.True(chart.Follower.Spec is { Replicas: 1, Strategy.Type: "Recreate" });
        Assert.All(
            [
                .. chart.All<V1Service>("Service").Select(service => service.Spec.Selector),
                chart.All<V1PodDisruptionBudget>("PodDisruptionBudget").Single().Spec.Selector.MatchLabels,
                chart.All<V1NetworkPolicy>("NetworkPolicy").Single().Spec.PodSelector.MatchLabels,
                chart.Set.Spec.Selector.MatchLabels,
                other.Follower.Spec.Selector.MatchLabels,
            ],
            wanted => Assert.NotEmpty(wanted.Except(chart.Follower.Spec.Template.Metadata.Labels)));
    }

    [Fact]
    public async Task The_follower_and_its_probe_get_their_options_and_the_same_store()
    {
        var chart = await Chart.Render(
            Follows, "--set=snapshots.keepFor=30d,snapshots.snapshotEvery=12h,snapshots.maxLag=5m",
            "--set=snapshots.s3.region=home,snapshots.s3.caSecret=roots");

        var container = chart.SnapshotPod.Containers.Single();
        Assert.Equal(["akka-kv", "snapshot", "follow", "--snapshot-every=12h", "--keep-for=30d"], container.Command);
        Assert.Equal(["s3://bucket/kv", "--s3-region=home", "--s3-ca=/etc/akka-kv/s3/ca.pem"], container.Args);
        Assert.Equal(
            ["akka-kv", "snapshot", "list", "--max-lag=5m", .. container.Args], container.ReadinessProbe.Exec.Command);
    }

    [Fact]
    public async Task By_default_it_names_a_limit_of_a_week_and_has_time_for_a_last_point()
    {
        var pod = (await Chart.Render(Follows)).SnapshotPod;

        Assert.Equal(["akka-kv", "snapshot", "follow", "--keep-for=7d"], pod.Containers.Single().Command);
        Assert.Equal(30, pod.TerminationGracePeriodSeconds);
    }

    [Fact]
    public async Task It_renders_without_the_defaults_that_an_older_release_lacks()
    {
        var chart = await Chart.Render(Follows, "--set=snapshots.maxLag=null,snapshots.deadlineSeconds=null");

        Assert.Contains("--max-lag=60s", chart.SnapshotPod.Containers.Single().ReadinessProbe.Exec.Command);
        Assert.Equal(21600, chart.Follower.Spec.ProgressDeadlineSeconds);
    }

    [Theory]
    [InlineData("snapshots.suspend=true")]
    [InlineData("replicas=0")]
    public async Task It_stops_while_it_is_suspended_or_the_ring_is_stopped(string value) =>
        Assert.Equal(0, (await Chart.Render(Follows, $"--set={value}")).Follower.Spec.Replicas);

    [Theory]
    [InlineData("snapshots.schedule=@daily", "replaces snapshots.schedule")]
    [InlineData("snapshots.keep=14", "use snapshots.keepFor")]
    [InlineData("snapshots.keepFor=1w", "keepFor")]
    [InlineData("snapshots.place=/snapshots", "would not outlive")]
    [InlineData("secure.secret=keys", "needs snapshots.secret")]
    public async Task Values_that_it_cannot_honor_are_refused(string value, string reason)
    {
        var refusal =
            await Assert.ThrowsAsync<CommandExecutionException>(() => Chart.Render(Follows, $"--set={value}"));

        Assert.Contains(reason, refusal.Message.Split("Error:")[^1]);
    }
}
