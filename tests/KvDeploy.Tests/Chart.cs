using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;
using k8s;
using k8s.Models;

namespace KvDeploy.Tests;

/// <summary>The chart as <c>helm template</c> renders it, for the release "kv" in the namespace "store".</summary>
internal sealed class Chart(string yaml)
{
    /// <summary>Less waiting and less work, and time limits for a busy machine.</summary>
    private const string QuickConfig =
        """
        kv.cluster.enabled = off
        kv.ring.gossip-interval = 200ms
        kv.repair.time-share = 1
        kv.access.reload-interval = 100ms
        kv.replication.deadline = 10s
        kv.http.overload-wait = 5s
        kv.peers.silent-after = 5s
        kv.peers.hello-timeout = 5s
        kv.admin.report-timeout = 4s
        """;

    public V1StatefulSet Set => field ??= All<V1StatefulSet>("StatefulSet").Single();

    public V1PodSpec Pod => Set.Spec.Template.Spec;

    public V1Container Container => Pod.Containers.Single();

    public V1CronJob Snapshots => All<V1CronJob>("CronJob").Single();

    public V1Deployment Follower => All<V1Deployment>("Deployment").Single();

    /// <summary>That of the CronJob, or else of the follower.</summary>
    public V1PodSpec SnapshotPod =>
        (All<V1CronJob>("CronJob").SingleOrDefault()?.Spec.JobTemplate.Spec.Template ?? Follower.Spec.Template).Spec;

    /// <summary>Each as <c>kind/name</c>.</summary>
    public IEnumerable<string> Objects => Regex.Matches(yaml, @"(?m)^kind: (\w+)\nmetadata:\n  name: (.+)")
        .Select(match => $"{match.Groups[1]}/{match.Groups[2].Value.Trim('"')}");

    public static async Task<Chart> Render(params string[] options) =>
        new(await Helm(["template", "kv"], options));

    /// <summary>Renders it for pods that a test runs.</summary>
    /// <param name="values">As for <c>--set</c>.</param>
    /// <param name="config">HOCON, which overrides the tests' usual settings.</param>
    public static Task<Chart> Quick(string values = "replicas=3", string config = "") =>
        Render($"--set=stop.drainSeconds=0,{values}", $"--set-literal=config={QuickConfig}\n{config}");

    public static async Task<string> Helm(string[] command, params string[] options) =>
        await Cli.Wrap("helm").WithWorkingDirectory(Repository.Root).WithArguments(
        [
            .. command, "deploy/helm/akka-kv", "--namespace=store", "--kube-version=1.30.0",
            "--set=image.repository=akka-kv,image.tag=local,insecure=true", .. options,
        ]).ExecuteBufferedAsync();

    /// <summary>Throws for a field that the model does not have.</summary>
    public IEnumerable<T> All<T>(string kind) => Regex.Split(yaml, "^---$", RegexOptions.Multiline)
        .Where(document => document.Contains($"\nkind: {kind}\n", StringComparison.Ordinal))
        .Select(document => KubernetesYaml.Deserialize<T>(document, strict: true));

    public IDictionary<string, string> ConfigMap(string name) =>
        All<V1ConfigMap>("ConfigMap").Single(map => map.Name() == name).Data;

    public string NameOf(int pod) => $"{Set.Name()}-{pod}";

    /// <summary>The name that the cluster's DNS gives a pod.</summary>
    public string HostOf(int pod) => $"{NameOf(pod)}.{Set.Spec.ServiceName}.{Set.Namespace()}.svc.cluster.local";

    /// <param name="secrets">The folder of each Secret that a variable refers to.</param>
    public Dictionary<string, string> EnvironmentOf(int pod, Dictionary<string, string>? secrets = null)
    {
        var known = Container.EnvFrom.SelectMany(source => ConfigMap(source.ConfigMapRef.Name)).ToDictionary();
        foreach (var variable in Container.Env)
        {
            known[variable.Name] = variable.ValueFrom switch
            {
                { FieldRef.FieldPath: "metadata.name" } => NameOf(pod),
                { FieldRef.FieldPath: "metadata.labels['topology.kubernetes.io/zone']" } => $"{"abc"[pod % 3]}",
                { SecretKeyRef: { } secret } => File.ReadAllText(Path.Combine(secrets![secret.Name], secret.Key)),
                _ => Regex.Replace(variable.Value, @"\$\((\w+)\)", reference => known[reference.Groups[1].Value]),
            };
        }

        return known;
    }
}
