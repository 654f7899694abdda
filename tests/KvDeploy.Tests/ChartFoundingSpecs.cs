using CliWrap;
using CliWrap.Buffered;
using CliWrap.Exceptions;
using k8s;

namespace KvDeploy.Tests;

/// <summary>What the chart tells a node about founding. <see cref="ContainerSpecs"/> shows what nodes do.</summary>
[Needs(Need.Helm, Need.ShellTools)]
public sealed class ChartFoundingSpecs
{
    [Fact]
    public async Task An_installation_and_an_upgrade_render_the_same() =>
        Assert.Equal(await Chart.Helm(["template", "kv"]), await Chart.Helm(["template", "kv"], "--is-upgrade"));

    [Theory]
    [InlineData("ring.bootstrap=false", 3)]
    [InlineData("replicas=0", 3)]
    [InlineData("replicas=1", 1)]
    [InlineData("ring.founders=6", 3)]
    public async Task Only_a_single_replica_founds_alone_and_no_such_value_restarts_a_pod(string value, int founders)
    {
        var (usual, chart) = (await Chart.Render(), await Chart.Render($"--set={value}"));

        Assert.Equal(founders, chart.EnvironmentOf(0)["RING_FOUNDERS"].Split(',').Length);
        Assert.Equal(
            KubernetesYaml.Serialize(usual.Set.Spec.Template), KubernetesYaml.Serialize(chart.Set.Spec.Template));
    }

    [Fact]
    public async Task A_restore_of_all_pods_leaves_out_no_founder()
    {
        var refusal = await Assert.ThrowsAsync<CommandExecutionException>(
            () => Chart.Render("--set=ring.founders=4,ring.bootstrap=true,ring.restoreFrom=/backups"));

        Assert.Contains("must be at least ring.founders = 4", refusal.Message);
    }

    [Theory]
    [InlineData("false", false)]
    [InlineData("true", true)]
    public async Task A_restore_may_split_transactions_only_with_a_consent_of_its_own(string value, bool isAllowed)
    {
        var chart = await Chart.Render(
            $"--set=ring.bootstrap=true,ring.restoreFrom=/backups,ring.allowSplitTransactions={value}");

        Assert.Equal(isAllowed, chart.EnvironmentOf(0).GetValueOrDefault("KV_ALLOW_SPLIT_TRANSACTIONS") == "on");
    }

    [Fact]
    public async Task A_ring_from_a_snapshot_in_S3_gets_the_options_and_the_credentials_of_the_saves()
    {
        const string Id = "20270104T020000.120Z-3fa94c";
        const string Store = "snapshots.place=s3://b/kv,snapshots.secret=aws,snapshots.s3.region=r";
        var chart = await Chart.Render($"--set=fromSnapshot={Id},{Store},snapshots.s3.caSecret=ca");

        Assert.Equal(
            ["--restore=s3://b/kv", $"--id={Id}", "--s3-region=r", "--s3-ca=/etc/akka-kv/s3/ca.pem"],
            chart.Container.Args);
        Assert.Contains(chart.Container.EnvFrom, source => source.SecretRef?.Name == "aws");
        Assert.Contains(chart.Container.VolumeMounts, mount => mount.MountPath == "/etc/akka-kv/s3");
        Assert.Contains(chart.Pod.Volumes, volume => volume.Secret?.SecretName == "ca");
        Assert.Equal(
            KubernetesYaml.Serialize((await Chart.Render()).Set.Spec.Template),
            KubernetesYaml.Serialize((await Chart.Render($"--set={Store}")).Set.Spec.Template));
    }

    [Fact]
    public async Task The_newest_snapshot_is_named_too_so_that_an_empty_place_is_not_taken_for_a_backup()
    {
        var chart = await Chart.Render("--set=fromSnapshot=newest,snapshots.place=/snapshots,snapshots.claim=saves");

        Assert.Equal(["--restore=/snapshots", "--id=newest"], chart.Container.Args);
    }

    [Fact]
    public async Task Founders_get_the_time_of_their_point_and_a_disk_on_which_to_sort_its_changes()
    {
        var chart = await Chart.Render(
            "--set=fromSnapshot=newest,fromSnapshotAt=2027-01-04T10:31:04.118+01:00,snapshots.place=s3://b/kv");

        Assert.Equal(
            ["--restore=s3://b/kv", "--id=newest", "--at=2027-01-04T10:31:04.118+01:00"], chart.Container.Args);
        var mount = chart.Container.VolumeMounts.Single(one => one.MountPath == "/tmp");
        Assert.True(chart.Pod.Volumes.Single(one => one.Name == mount.Name).EmptyDir is { Medium: null });
    }

    [Theory]
    [InlineData("fromSnapshotAt=2027-01-04T10:31:04Z", "needs fromSnapshot")]
    [InlineData("fromSnapshot=newest,snapshots.place=s3://b/kv,fromSnapshotAt=2027-01-04T10:31:04", "not match")]
    [InlineData("fromSnapshot=newest,snapshots.place=s3://b/kv,fromSnapshotAt=2027-02-30T10:31:04Z", "no such date")]
    [InlineData("fromSnapshot=newest", "needs snapshots.place")]
    [InlineData("fromSnapshot=monday,snapshots.place=s3://b/kv", "fromSnapshot")]
    [InlineData("fromSnapshot=newest,snapshots.place=s3://b/kv,ring.restoreFrom=/backups", "clear one of them")]
    public async Task A_snapshot_that_no_pod_could_load_is_refused(string values, string reason)
    {
        var refusal = await Assert.ThrowsAsync<CommandExecutionException>(() => Chart.Render($"--set={values}"));

        Assert.Contains(reason, refusal.Message);
    }

    [Theory]
    [InlineData("auto", 0, false, "peers join together")]
    [InlineData("auto", 3, false, "join")]
    [InlineData("true", 0, false, "peers together")]
    [InlineData("false", 0, false, "peers join")]
    [InlineData("false", 0, true, "peers join together")]
    public async Task No_pod_may_found_a_ring_without_the_other_founders(
        string bootstrap, int pod, bool hasRing, string settings)
    {
        var chart = await Chart.Render($"--set=replicas=4,ring.bootstrap={bootstrap}");
        using var folder = new TestFolder();
        var node = Path.Combine(folder.Path, "akka-kv");
        await File.WriteAllTextAsync(
            $"{node}.sh", "#!/bin/sh\necho ${KV_PEERS:+peers} ${KV_JOIN:+join} ${KV_FOUND_TOGETHER:+together}\n");
        await Cli.Wrap("install").WithArguments([$"{node}.sh", node]).ExecuteAsync();
        if (hasRing)
            await File.WriteAllTextAsync(Path.Combine(folder.Path, "ring"), "");

        var result = await Cli.Wrap("env").WithArguments(
        [
            "-i", $"PATH={folder.Path}", $"KV_DATA={folder.Path}",
            .. chart.EnvironmentOf(pod).Select(variable => $"{variable.Key}={variable.Value}"),
            "/bin/sh", "-c", chart.ConfigMap("kv-files")["start.sh"],
        ]).ExecuteBufferedAsync();

        Assert.Equal(settings, result.StandardOutput.Trim());
    }
}
