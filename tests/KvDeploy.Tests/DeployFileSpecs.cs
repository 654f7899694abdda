using CliWrap;
using CliWrap.Buffered;
using CliWrap.Exceptions;
using k8s;
using k8s.Models;
using KvNode.Settings;
using KvTesting.Releases;

namespace KvDeploy.Tests;

/// <summary>Checks the files in <c>deploy/</c> with their own tools. None of these commands needs a server.</summary>
public sealed class DeployFileSpecs
{
    private static readonly string[] Options =
    [
        "--set=serviceMonitor.enabled=true,serviceMonitor.labels.team=a,antiAffinity.required=false",
        "--set=persistence.storageClass=fast,nodeSelector.disk=ssd,tolerations[0].key=store,podAnnotations.team=a",
        "--set=extraEnv[0].name=KV_LOG_FORMAT,extraEnv[0].value=json,imagePullSecrets[0].name=registry",
        "--set=secure.secret=keys,secure.tlsSecret=tls,secure.caSecret=roots,networkPolicy.enabled=true",
        "--set=snapshots.schedule=@daily,snapshots.place=s3://bucket/kv,snapshots.secret=saver",
        "--set=zones.enabled=true,zones.fromNode=true,secure.httpsSecret=public,journal=segments",
    ];

    [Fact, Needs(Need.Helm)]
    public async Task The_chart_passes_the_linter_with_and_without_its_options()
    {
        Assert.Contains("0 chart(s) failed", await Chart.Helm(["lint", "--strict"]));
        Assert.Contains("0 chart(s) failed", await Chart.Helm(["lint", "--strict"], Options));
        Assert.Contains("0 chart(s) failed", await Chart.Helm(
            ["lint", "--strict"], [.. Options, "--set=snapshots.schedule=,snapshots.follow=true"]));
    }

    [Fact, Needs(Need.Helm)]
    public async Task The_chart_is_open_only_on_request()
    {
        var refusal = await Assert.ThrowsAsync<CommandExecutionException>(() => Chart.Render("--set=insecure=false"));
        var open = await Chart.Render();
        var secured = await Chart.Render("--set=insecure=false,secure.secret=keys");

        Assert.Contains("set secure.secret", refusal.Message);
        Assert.Equal("on", open.Container.Env.Single(variable => variable.Name == "KV_INSECURE").Value);
        Assert.DoesNotContain(secured.Container.Env, variable => variable.Name == "KV_INSECURE");
    }

    [Fact, Needs(Need.Helm)]
    public async Task Options_reach_the_rendered_objects()
    {
        var chart = await Chart.Render(Options);

        Assert.Single(chart.All<object>("ServiceMonitor"));
        Assert.Equal(
            ["topology.kubernetes.io/zone", "kubernetes.io/hostname"],
            chart.Pod.Affinity.PodAntiAffinity.PreferredDuringSchedulingIgnoredDuringExecution
                .Select(term => term.PodAffinityTerm.TopologyKey));
        Assert.Equal("fast", chart.Set.Spec.VolumeClaimTemplates.Single().Spec.StorageClassName);
        Assert.Equal("ssd", chart.Pod.NodeSelector["disk"]);
        Assert.Equal("json", chart.Container.Env.Single(variable => variable.Name == "KV_LOG_FORMAT").Value);
        Assert.Equal("segments", chart.Container.Env.Single(variable => variable.Name == "KV_JOURNAL").Value);
        var peers = chart.All<V1NetworkPolicy>("NetworkPolicy").Single().Spec.Ingress[1].FromProperty.Single();
        Assert.Equal(chart.Set.Spec.Template.Metadata.Labels, peers.PodSelector.MatchLabels);
    }

    [Theory, Needs(Need.Helm)]
    [InlineData("resources.limits.memory=1Gi", "0x3000000")]
    [InlineData("resources.limits.memory=512Mi", null)]
    [InlineData("extraEnv[0].name=DOTNET_GCGen0MaxBudget,extraEnv[0].value=0x1000000", "0x1000000")]
    public async Task The_nursery_is_set_at_most_once(string values, string? size)
    {
        var variables = (await Chart.Render($"--set={values}")).Container.Env;

        Assert.Equal(size, variables.SingleOrDefault(variable => variable.Name == "DOTNET_GCGen0MaxBudget")?.Value);
    }

    [Fact, Needs(Need.Helm)]
    public async Task Labels_and_an_existing_account_reach_all_pods_and_no_selector()
    {
        var chart = await Chart.Render([.. Options, "--set=podLabels.team=a,serviceAccountName=shop"]);

        Assert.All(
            [chart.Set.Spec.Template, chart.Snapshots.Spec.JobTemplate.Spec.Template],
            pod => Assert.Equal(("a", "shop"), (pod.Metadata.Labels["team"], pod.Spec.ServiceAccountName)));
        Assert.DoesNotContain("team", chart.Set.Spec.Selector.MatchLabels.Keys);
        Assert.Empty(chart.All<V1ServiceAccount>("ServiceAccount"));
        Assert.Equal("shop", chart.All<V1ClusterRoleBinding>("ClusterRoleBinding").Single().Subjects.Single().Name);
    }

    [Fact, Needs(Need.Helm)]
    public async Task A_secured_chart_offers_HTTPS_and_mounts_only_named_files_so_that_they_are_updated()
    {
        var chart = await Chart.Render(Options);

        Assert.All(chart.All<V1Service>("Service"), one => Assert.Contains(one.Spec.Ports, port => port.Port == 8443));
        var mount = chart.Container.VolumeMounts.Single(mount => mount.Name == "secure");
        Assert.Equal(mount.MountPath, chart.Container.Env.Single(variable => variable.Name == "KV_SECURE").Value);
        Assert.Null(mount.SubPath);
        Assert.Equal(
            [
                "keys/access.conf access.conf", "keys/monitor.key monitor.key", "roots/ca.crt ca.pem",
                "tls/tls.crt node.pem", "tls/tls.key node.key", "public/tls.crt https.crt", "public/tls.key https.key",
            ],
            from source in chart.Pod.Volumes.Single(volume => volume.Name == "secure").Projected.Sources
            from item in source.Secret.Items
            select $"{source.Secret.Name}/{item.Key} {item.Path}");
    }

    [Fact, Needs(Need.Helm)]
    public async Task The_values_of_an_older_release_still_render()
    {
        var chart = await Chart.Render("--set=secure=null,networkPolicy=null,service.httpsPort=null");

        Assert.DoesNotContain("KV_SECURE", chart.EnvironmentOf(0).Keys);
    }

    [Fact, Needs(Need.Helm)]
    public async Task Every_released_value_is_accepted()
    {
        var chart = await Chart.Render($"--values={LastRelease.PathOf("values.yaml")}");

        Assert.Equal(
            [
                "ConfigMap/kv-files", "ConfigMap/kv-ring", "PodDisruptionBudget/kv", "Service/kv", "Service/kv-nodes",
                "StatefulSet/kv",
            ],
            chart.Objects.Order(StringComparer.Ordinal));
        Assert.Equal(3, chart.Set.Spec.Replicas);
        Assert.Empty(chart.All<V1CronJob>("CronJob"));
        Assert.Null(chart.Pod.TopologySpreadConstraints);
        Assert.Equal(["node.conf", "start.sh"], chart.ConfigMap("kv-files").Keys.Order());
    }

    [Fact, Needs(Need.Helm)]
    public async Task The_chart_asks_Kubernetes_for_what_the_sandboxes_assume()
    {
        var chart = await Chart.Render();
        var service = chart.All<V1Service>("Service").Single(one => one.Name() == chart.Set.Spec.ServiceName).Spec;
        var budget = chart.All<V1PodDisruptionBudget>("PodDisruptionBudget").Single().Spec;

        Assert.True(service is { ClusterIP: "None", PublishNotReadyAddresses: true });
        Assert.Equal(chart.Set.Spec.Template.Metadata.Labels, service.Selector);
        Assert.Equal(service.Selector, budget.Selector.MatchLabels);
        Assert.Equal("Parallel", chart.Set.Spec.PodManagementPolicy);
        Assert.True(chart.Set.Spec.VolumeClaimTemplates is [{ ApiVersion: "v1", Kind: "PersistentVolumeClaim" }]);
        Assert.False(chart.Pod.EnableServiceLinks);
        Assert.True(chart.Container.SecurityContext.ReadOnlyRootFilesystem);
    }

    [Fact, Needs(Need.Helm)]
    public async Task More_replicas_change_neither_founders_nor_running_pods_but_a_new_configuration_restarts_them()
    {
        var (three, five) = (await Chart.Render(), await Chart.Render("--set=replicas=5"));

        Assert.Equal(three.EnvironmentOf(0)["RING_FOUNDERS"], five.EnvironmentOf(0)["RING_FOUNDERS"]);
        Assert.Equal(Template(three), Template(five));
        Assert.NotEqual(Template(three), Template(await Chart.Render("--set=config=kv.hints.window = 12h")));

        static string Template(Chart chart) => KubernetesYaml.Serialize(chart.Set.Spec.Template);
    }

    [Fact, Needs(Need.Helm)]
    public async Task A_wrong_value_is_refused_by_its_name()
    {
        string[] values =
        [
            "replicas=2", "replicaCount=4", "copies=1", "ring.bootstrap=x", "image.tag=", "secure.tlsSecret=alone",
            "zones.enabled=x", "zones.fromNode=true", "secure.httpsSecret=alone", "enabled=false",
            "fullnameOverride=1kv", "nameOverride=a_b", @"podLabels.app\.kubernetes\.io/name=shop", "zones.names={a}",
        ];
        foreach (var value in values)
        {
            var refusal = await Assert.ThrowsAsync<CommandExecutionException>(() => Chart.Render($"--set={value}"));
            Assert.Contains(value.Split('.', '=')[^2], refusal.Message.Split("Error:")[^1]);
        }
    }

    [Fact, Needs(Need.DockerCompose)]
    public async Task Each_compose_service_is_a_founder_with_its_own_name_and_volume()
    {
        var services = await Compose.Services();

        Assert.Equal(3, services.Count);
        foreach (var (name, service) in services)
        {
            Assert.Equal(name, $"{service!["environment"]!["KV_HOST"]}");
            Assert.Equal(
                services.Select(one => $"{one.Key}:4053"), $"{service["environment"]!["KV_PEERS"]}".Split(','));
            Assert.Equal(name, $"{service["volumes"]![0]!["source"]}");
            Assert.True(File.Exists($"{service["build"]!["context"]}/{service["build"]!["dockerfile"]}"));
        }
    }

    [Fact]
    public void The_node_reads_every_variable_that_the_image_sets_for_it() => Assert.All(
        Image.Environment.Where(variable => variable.StartsWith("KV_", StringComparison.Ordinal)),
        variable => Assert.Contains(variable.Split('=')[0], Variables.Keys));

    [Fact, Needs(Need.SystemdAnalyze)]
    public async Task Systemd_has_no_objection_to_the_units()
    {
        using var folder = new TestFolder();
        string[] units =
            ["akka-kv.service", "akka-kv-follow.service", "akka-kv-snapshot.service", "akka-kv-snapshot.timer"];
        foreach (var unit in units)
        {
            var text = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "deploy", unit));
            // The program has to exist.
            await File.WriteAllTextAsync(
                Path.Combine(folder.Path, unit), text.Replace("=/opt/akka-kv/akka-kv ", "=/bin/true "));
        }

        var result = await Cli.Wrap("systemd-analyze")
            .WithArguments(["verify", .. units.Select(unit => Path.Combine(folder.Path, unit))]).ExecuteBufferedAsync();

        Assert.DoesNotContain("akka-kv", result.StandardError);
    }

    /// <summary>The first save ends with the first code, and the last code stands for all later ones.</summary>
    [Theory, OnlyOn(Systems.Unix)]
    [InlineData("0", 1, 0)]
    [InlineData("3 3 0", 3, 0)]
    [InlineData("3 1", 2, 1)]
    [InlineData("2", 1, 2)]
    [InlineData("4", 1, 4)]
    [InlineData("3", 60, 3)]
    public async Task The_snapshot_unit_retries_only_while_the_ring_is_unreachable(string codes, int saves, int end)
    {
        var unit = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "deploy/akka-kv-snapshot.service"));
        var start = unit.Replace("\\\n", " ").Split('\n')
            .Single(line => line.StartsWith("ExecStart=/bin/sh -c '", StringComparison.Ordinal)).Split('\'');
        var standIns = $$"""
            codes='{{codes}}'
            save() { echo "$1"; next=${codes%% *}; codes=${codes#* }; return $next; }
            sleep() { echo pause; }

            """;

        var result = await Cli.Wrap("/bin/sh")
            .WithArguments(["-c", standIns + start[1].Replace("$$", "$"), "sh", "save", "a  place"])
            .WithValidation(CommandResultValidation.None).ExecuteBufferedAsync();

        Assert.StartsWith("sh /opt/akka-kv/akka-kv snapshot save ${SNAPSHOT_PLACE} ", start[2].Trim());
        Assert.Equal(string.Join("pause\n", Enumerable.Repeat("a  place\n", saves)), result.StandardOutput);
        Assert.Equal(end, result.ExitCode);
    }
}
