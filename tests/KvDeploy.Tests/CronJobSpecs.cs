using CliWrap.Exceptions;
using k8s;
using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>The chart's CronJob as it is rendered. <see cref="SecureContainerSpecs"/> runs it.</summary>
[Needs(Need.Helm)]
public sealed class CronJobSpecs
{
    private const string Daily = "--set=snapshots.schedule=0 3 * * *,snapshots.place=s3://bucket/kv";

    [Fact]
    public async Task A_schedule_adds_an_unprivileged_pod_that_nothing_takes_for_a_node_and_changes_no_node()
    {
        var (without, chart) = (await Chart.Render(), await Chart.Render(Daily));

        Assert.Empty(without.All<V1CronJob>("CronJob"));
        Assert.Equal(KubernetesYaml.Serialize(without.Set), KubernetesYaml.Serialize(chart.Set));
        Assert.True(chart.Snapshots.Spec is { Schedule: "0 3 * * *", ConcurrencyPolicy: "Forbid", Suspend: false });
        Assert.True(chart.SnapshotPod.SecurityContext.RunAsNonRoot);
        Assert.True(chart.SnapshotPod.Containers.Single().SecurityContext.ReadOnlyRootFilesystem);
        Assert.All(
            [
                .. chart.All<V1Service>("Service").Select(service => service.Spec.Selector),
                chart.All<V1PodDisruptionBudget>("PodDisruptionBudget").Single().Spec.Selector.MatchLabels,
                chart.Set.Spec.Selector.MatchLabels,
            ],
            wanted => Assert.NotEmpty(wanted.Except(chart.Snapshots.Spec.JobTemplate.Spec.Template.Metadata.Labels)));
    }

    [Fact]
    public async Task Each_value_is_one_argument_that_neither_a_shell_nor_Kubernetes_expands()
    {
        var chart = await Chart.Render(
            Daily, "--set-literal=snapshots.place=s3://bucket/a \"b\", #$(HOME)", "--set-json=snapshots.keep=1000000",
            "--set=snapshots.s3.endpoint=http://127.0.0.1:8333,snapshots.s3.region=home");

        var container = chart.SnapshotPod.Containers.Single();
        Assert.Equal(["akka-kv", "snapshot", "save", "--keep=1000000"], container.Command);
        Assert.Equal(
            ["s3://bucket/a \"b\", #$$(HOME)", "--s3-endpoint=http://127.0.0.1:8333", "--s3-region=home"],
            container.Args);
    }

    [Fact]
    public async Task S3_s_addressing_and_authority_are_passed_only_if_they_are_set()
    {
        var plain = await Chart.Render(Daily);
        var chart = await Chart.Render(Daily, "--set=snapshots.s3.addressing=virtual,snapshots.s3.caSecret=roots");

        Assert.Equal(["s3://bucket/kv"], plain.SnapshotPod.Containers.Single().Args);
        Assert.Equal("tmp", plain.SnapshotPod.Volumes.Single().Name);
        var container = chart.SnapshotPod.Containers.Single();
        var volume = chart.SnapshotPod.Volumes.Single(one => one.Secret?.SecretName == "roots");
        var mount = container.VolumeMounts.Single(one => one.Name == volume.Name);
        var item = volume.Secret.Items.Single();
        Assert.Equal("ca.crt", item.Key);
        Assert.Equal(
            ["s3://bucket/kv", "--s3-addressing=virtual", $"--s3-ca={mount.MountPath}/{item.Path}"], container.Args);
    }

    [Fact]
    public async Task Of_a_secured_ring_s_files_the_pod_gets_only_the_authorities()
    {
        var chart = await Chart.Render(Daily, "--set=secure.secret=keys,secure.tlsSecret=tls,snapshots.secret=saver");

        var secret = chart.SnapshotPod.Volumes.SelectMany(volume => volume.Projected?.Sources ?? []).Single().Secret;
        Assert.Equal(("tls", "ca.crt"), (secret.Name, secret.Items.Single().Key));
        var container = chart.SnapshotPod.Containers.Single();
        Assert.Equal("saver", container.EnvFrom.Single().SecretRef.Name);
        Assert.StartsWith($"https://{chart.HostOf(0)}:8443,", container.Env.Single(one => one.Name == "KV_URL").Value);
    }

    [Fact]
    public async Task A_save_can_use_every_replica()
    {
        var chart = await Chart.Render(Daily, "--set=replicas=4");

        Assert.Equal(
            Enumerable.Range(0, 4).Select(pod => $"http://{chart.HostOf(pod)}:8080"),
            chart.SnapshotPod.Containers.Single().Env.Single(one => one.Name == "KV_URL").Value.Split(','));
    }

    [Fact]
    public async Task A_save_is_retried_while_the_ring_starts_but_not_after_a_failure_that_lasts()
    {
        var job = (await Chart.Render(Daily)).Snapshots.Spec.JobTemplate.Spec;

        Assert.Equal(12, job.BackoffLimit);
        var rule = Assert.Single(job.PodFailurePolicy.Rules);
        Assert.Equal(("FailJob", "In"), (rule.Action, rule.OnExitCodes.OperatorProperty));
        Assert.Equal(job.Template.Spec.Containers.Single().Name, rule.OnExitCodes.ContainerName);
        Assert.Equal("1 2 4", string.Join(' ', rule.OnExitCodes.Values));
    }

    [Fact]
    public async Task No_save_starts_while_it_is_suspended_or_the_ring_is_stopped()
    {
        Assert.True((await Chart.Render(Daily, "--set=snapshots.suspend=true")).Snapshots.Spec.Suspend);
        Assert.Empty((await Chart.Render(Daily, "--set=replicas=0")).All<V1CronJob>("CronJob"));
    }

    [Fact]
    public async Task It_renders_for_the_longest_release_name_and_without_the_defaults_that_an_older_release_lacks()
    {
        var chart = new Chart(await Chart.Helm(
            ["template", new('k', 52)], Daily, "--set=snapshots.s3=null,snapshots.keep=null,snapshots.suspend=null",
            "--set=snapshots.deadlineSeconds=null,snapshots.resources=null,snapshots.claim=null"));

        Assert.Equal(52, chart.Snapshots.Name().Length);
        Assert.True(chart.Snapshots.Spec is { Suspend: false, JobTemplate.Spec.ActiveDeadlineSeconds: 21600 });
    }

    [Fact]
    public async Task Values_with_which_no_snapshot_would_last_are_refused()
    {
        (string Values, string Reason)[] cases =
        [
            ("snapshots.place=", "needs snapshots.place"),
            ("snapshots.place=/snapshots", "would not outlive"),
            ("snapshots.place=/snapshots/../tmp,snapshots.claim=saved", "would not outlive"),
            ("snapshots.place=/snapshots,snapshots.claim=saved,snapshots.s3.region=home", "is a folder"),
            ("snapshots.place=/snapshots,snapshots.claim=saved,snapshots.s3.caSecret=roots", "is a folder"),
            ("snapshots.s3.addressing=host", "addressing"),
            ("snapshots.claim=saved", "is in S3"),
            ("secure.secret=keys", "needs snapshots.secret"),
        ];
        foreach (var (values, reason) in cases)
        {
            var refusal =
                await Assert.ThrowsAsync<CommandExecutionException>(() => Chart.Render(Daily, $"--set={values}"));
            Assert.Contains(reason, refusal.Message);
        }
    }
}
