using CliWrap;
using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>Starts, probes and deletes the pods of a rendered chart, as a kubelet would.</summary>
internal sealed class Pods(SandboxHost host, Chart chart)
{
    private readonly Dictionary<int, Sandbox> _running = [];
    private readonly Dictionary<string, V1ProjectedVolumeSource> _projections = [];

    /// <summary>For each Secret, the folder that holds its files.</summary>
    public Dictionary<string, string> Secrets { get; } = [];

    /// <summary>Applies to the pods that start from now on.</summary>
    public Chart Chart { get; set; } = chart;

    public IList<string> PreStop => Chart.Container.Lifecycle.PreStop.Exec.Command;

    public Sandbox this[int pod] => _running[pod];

    public async Task Start(params int[] pods)
    {
        var user = $"{Chart.Pod.SecurityContext.RunAsUser}:{Chart.Pod.SecurityContext.RunAsGroup}";
        foreach (var pod in pods)
        {
            var mounts = new Dictionary<string, string>();
            foreach (var mount in Chart.Container.VolumeMounts)
                mounts[mount.MountPath] = await Provide(mount.Name, pod);
            string[] command = [.. Chart.Container.Command, .. Chart.Container.Args ?? []];
            _running[pod] = await host.Start(
                new(Chart.HostOf(pod), user, command, Chart.EnvironmentOf(pod, Secrets), mounts));
        }
    }

    /// <summary>Starts the missing replicas, and waits until all are ready. They must stay live meanwhile.</summary>
    public async Task Reconcile()
    {
        await Start([.. Enumerable.Range(0, Chart.Set.Spec.Replicas!.Value).Except(_running.Keys)]);
        var container = Chart.Container;
        foreach (var pod in _running.Keys)
        {
            await WaitFor(pod, container.StartupProbe);
            // A node that joins a ring restarts within its process, so it may miss a single probe.
            var live = container.LivenessProbe;
            await WaitFor(pod, live, TimeSpan.FromSeconds(live.PeriodSeconds!.Value));
            await WaitFor(pod, container.ReadinessProbe);
        }
    }

    /// <summary>Without the hook <see cref="PreStop"/>.</summary>
    public async Task Delete(int[] pods, bool withVolumes = false)
    {
        await Task.WhenAll(pods.Select(pod => host.Remove(this[pod])));
        foreach (var pod in pods)
        {
            _running.Remove(pod);
            if (withVolumes)
                host.DeleteVolume($"data-{Chart.NameOf(pod)}");
        }
    }

    public Task WaitFor(int pod, V1Probe probe, TimeSpan? limit = null) => Eventually.Holds(
        () => Passes(pod, probe), passes => passes, $"pod {pod} passes {probe.HttpGet.Path}", limit ?? Sandbox.Limit,
        everyMs: 100);

    public async Task<bool> Passes(int pod, V1Probe probe)
    {
        Assert.False(this[pod].Process.HasExited, $"pod {pod} has exited");
        var port = Chart.Container.Ports.Single(port => port.Name == probe.HttpGet.Port.Value).ContainerPort;
        return await host.Answers(this[pod], port, probe.HttpGet.Path);
    }

    /// <summary>Runs the pod of <see cref="StartSnapshotPod"/> to its end, which must be a success.</summary>
    public async Task<string> RunSnapshotJob(string[]? command = null)
    {
        var job = await StartSnapshotPod(command);
        await job.Process.WaitForExit(Sandbox.Limit);
        Assert.True(job.Process.ExitCode == 0, job.Process.Output);
        return job.Process.StandardOutput;
    }

    /// <summary>Starts a pod of the CronJob or of the follower.</summary>
    /// <param name="command">In place of the container's own.</param>
    public async Task<Sandbox> StartSnapshotPod(string[]? command = null)
    {
        var pod = Chart.SnapshotPod;
        var container = pod.Containers.Single();
        var mounts = new Dictionary<string, string>();
        foreach (var mount in container.VolumeMounts)
            mounts[mount.MountPath] = await Provide(pod.Volumes.Single(volume => volume.Name == mount.Name));
        var variables = (container.EnvFrom ?? []).SelectMany(from => Directory.GetFiles(Secrets[from.SecretRef.Name]))
            .Select(file => (Path.GetFileName(file), File.ReadAllText(file)))
            .Concat(container.Env.Select(variable => (variable.Name, variable.Value)));
        return await host.Start(new(
            $"{Chart.Set.Name()}-snapshot", $"{pod.SecurityContext.RunAsUser}:{pod.SecurityContext.RunAsGroup}",
            [.. command ?? container.Command, .. container.Args], variables.ToDictionary(), mounts));
    }

    public Task UpdateSecrets() => Task.WhenAll(_projections.Select(one => Project(one.Key, one.Value)));

    /// <summary>Each file is a link through <c>..data</c>, which one rename points at the new files.</summary>
    private async Task Project(string folder, V1ProjectedVolumeSource volume)
    {
        var next = $"..{Path.GetRandomFileName()}";
        var mode = Convert.ToString(volume.DefaultMode!.Value, 8);
        Directory.CreateDirectory(Path.Combine(folder, next));
        foreach (var secret in volume.Sources.Select(source => source.Secret))
        {
            foreach (var item in secret.Items)
            {
                await Run("install", "-m", mode, Path.Combine(Secrets[secret.Name], item.Key), $"{next}/{item.Path}");
                if (!File.Exists(Path.Combine(folder, item.Path)))
                    await Run("ln", "-s", $"..data/{item.Path}", item.Path);
            }
        }

        await Run("ln", "-s", next, "..next");
        await Run("mv", "-T", "..next", "..data");
        await Run("rm", "-df", "lost+found");

        Task Run(string program, params string[] arguments) =>
            Cli.Wrap(program).WithArguments(arguments).WithWorkingDirectory(folder).ExecuteAsync();
    }

    private Task<string> Provide(string name, int pod)
    {
        var volume = Chart.Pod.Volumes.SingleOrDefault(volume => volume.Name == name);
        var claim = volume is null
            ? $"{Chart.Set.Spec.VolumeClaimTemplates.Single(claim => claim.Name() == name).Name()}-{Chart.NameOf(pod)}"
            : null;
        return Provide(volume ?? new() { PersistentVolumeClaim = new() { ClaimName = claim } });
    }

    private async Task<string> Provide(V1Volume volume)
    {
        var claim = volume.PersistentVolumeClaim?.ClaimName;
        var folder = await host.Volume(claim ?? Path.GetRandomFileName(), $"{Chart.Pod.SecurityContext.FsGroup}");
        if (volume.ConfigMap is { } map)
        {
            foreach (var (file, text) in Chart.ConfigMap(map.Name))
                await File.WriteAllTextAsync(Path.Combine(folder, file), text);
        }

        if (volume.Projected is { } projected)
            await Project(folder, _projections[folder] = projected);
        return folder;
    }
}
