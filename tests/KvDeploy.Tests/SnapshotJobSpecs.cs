using k8s;
using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>The Jobs that Kubernetes' own controller and the manual's commands make of the snapshots' pod.</summary>
[Needs(Need.Kubernetes), Collection(nameof(ControlPlane))]
public sealed class SnapshotJobSpecs(ControlPlane plane) : IAsyncLifetime
{
    /// <summary>Daily, at a time that is half a day away.</summary>
    private static readonly string Suspended =
        $"snapshots.schedule=0 {DateTime.UtcNow.AddHours(12).Hour} * * *,snapshots.place=s3://bucket/kv,"
        + "snapshots.suspend=true";

    private readonly Tenant _tenant = new(plane);

    private IBatchV1Operations Batch => _tenant.Api.BatchV1;

    [Fact]
    public async Task A_missed_save_is_made_up_for_on_a_running_ring_but_not_on_one_that_is_starting()
    {
        foreach (var release in (string[])["starting", "running"])
        {
            await _tenant.Install(Suspended, release);
            await Batch.PatchNamespacedCronJobStatusAsync(
                Tenant.Patch($$"""{"status": {"lastScheduleTime": "{{DateTime.UtcNow.AddDays(-2):s}}Z"} }"""),
                $"{release}-snapshot", _tenant.Name);
        }

        await _tenant.Upgrade("replicas=0", "starting");
        await _tenant.Upgrade("replicas=3,snapshots.suspend=false", "starting");
        await _tenant.Upgrade("snapshots.suspend=false", "running");

        // The controller has one worker, so it has dealt with the first CronJob before the second.
        var jobs = await plane.Until(
            () => Batch.ListNamespacedJobAsync(_tenant.Name), list => list.Items.Count > 0, "a save starts");
        Assert.Equal("running-snapshot", Assert.Single(jobs.Items).GetController().Name);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_manual_s_restore_has_no_deadline_reaches_the_same_store_and_keeps_its_progress_on_a_claim(
        bool follows)
    {
        await _tenant.Install($"{Suspended},snapshots.s3.addressing=virtual,snapshots.s3.caSecret=roots");
        if (follows)
            await _tenant.Upgrade("snapshots.schedule=,snapshots.follow=true,snapshots.suspend=false");

        await _tenant.Shell($"ID=monday\n{Manual.Commands("operate/kubernetes.md", "Restoring a snapshot")}");

        var job = await Batch.ReadNamespacedJobAsync("kv-restore", _tenant.Name);
        Assert.True(job.Spec is { ActiveDeadlineSeconds: null, BackoffLimit: 2, PodFailurePolicy: null });
        Assert.Null(job.GetController());
        var pod = job.Spec.Template.Spec;
        var container = pod.Containers.Single();
        Assert.Equal(
            [
                "akka-kv", "snapshot", "restore", "--id=monday", "--resume", "--state=/progress/monday",
                "s3://bucket/kv", "--s3-addressing=virtual", "--s3-ca=/etc/akka-kv/s3/ca.pem",
            ],
            container.Command.Concat(container.Args));
        Assert.Null(container.ReadinessProbe);
        Assert.True(VolumeAt("/tmp").EmptyDir is { Medium: null });
        Assert.Equal("roots", VolumeAt("/etc/akka-kv/s3").Secret.SecretName);
        var claims = await _tenant.Api.CoreV1.ListNamespacedPersistentVolumeClaimAsync(_tenant.Name);
        Assert.Contains(VolumeAt("/progress").PersistentVolumeClaim.ClaimName, claims.Items.Select(one => one.Name()));

        V1Volume VolumeAt(string path) => pod.Volumes.Single(
            volume => volume.Name == container.VolumeMounts.Single(mount => mount.MountPath == path).Name);
    }

    public Task InitializeAsync() => _tenant.Create();

    public Task DisposeAsync()
    {
        _tenant.Dispose();
        return Task.CompletedTask;
    }
}
