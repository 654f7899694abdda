using System.Net;
using CliWrap;
using CliWrap.Buffered;
using k8s.Models;
using KvTesting.Secure;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace KvDeploy.Tests;

/// <summary>The chart's scripts run in a folder, against a mock API server and a node that prints its zone.</summary>
[Needs(Need.Helm, Need.Curl, Need.ShellTools)]
public sealed class ChartZoneSpecs : IDisposable
{
    private const string Label = "topology.kubernetes.io/zone";
    private const string Enabled = "--set=zones.enabled=true";
    private const string FromNode = "--set=zones.fromNode=true";
    private const string Account = "/etc/akka-kv/account";

    private readonly TestFolder _root = new();

    /// <summary>What the downward API knows. A missing label yields an empty variable.</summary>
    private readonly Dictionary<string, string> _fields = new() { ["metadata.name"] = "kv-0" };

    private int _apiPort;

    [Fact]
    public async Task Only_the_user_adds_a_spread_constraint()
    {
        var chart = await Chart.Render(
            Enabled, $$"""--set-json=topologySpreadConstraints=[{"topologyKey": "{{Label}}", "maxSkew": 2}]""");

        Assert.Equal(2, chart.Pod.TopologySpreadConstraints.Single().MaxSkew);
        Assert.Null((await Chart.Render(Enabled)).Pod.TopologySpreadConstraints);
    }

    [Fact]
    public async Task A_node_starts_in_the_zone_of_its_pod_and_not_without_one()
    {
        var chart = await Chart.Render(Enabled, "--set=zones.fromNode=null");
        await Mount(chart);

        AssertFails("zones.fromNode=true", await Run(chart, chart.Container));
        _fields[$"metadata.labels['{Label}']"] = "eu-west-1a";
        Assert.Equal("eu-west-1a", (await Run(chart, chart.Container)).StandardOutput);
        Assert.Empty(chart.All<V1ClusterRole>("ClusterRole"));
    }

    [Fact]
    public async Task Only_the_init_container_has_a_token_and_it_may_only_get_Nodes()
    {
        var chart = await Chart.Render(Enabled, FromNode);
        var role = chart.All<V1ClusterRole>("ClusterRole").Single();
        var binding = chart.All<V1ClusterRoleBinding>("ClusterRoleBinding").Single();
        var rule = role.Rules.Single();
        var subject = binding.Subjects.Single();
        var token = chart.Pod.Volumes.Single(volume => volume.Projected is not null).Name;

        Assert.Equal(("get", "nodes"), (rule.Verbs.Single(), rule.Resources.Single()));
        Assert.Equal(role.Name(), binding.RoleRef.Name);
        Assert.Equal((chart.Pod.ServiceAccountName, "store"), (subject.Name, subject.NamespaceProperty));
        Assert.Equal(subject.Name, chart.All<V1ServiceAccount>("ServiceAccount").Single().Name());
        Assert.False(chart.Pod.AutomountServiceAccountToken);
        Assert.Equal(Account, chart.Pod.InitContainers[0].VolumeMounts.Single(one => one.Name == token).MountPath);
        Assert.DoesNotContain(chart.Container.VolumeMounts, mount => mount.Name == token);
    }

    [Fact]
    public async Task The_init_container_passes_on_the_zone_of_its_Node_or_says_why_it_cannot()
    {
        var chart = await Chart.Render(Enabled, FromNode);
        await Mount(chart);
        await using var api = await StartApi();

        AssertFails("403", await ReadZone("forbidden"));
        AssertFails("The Node bare has no zone", await ReadZone("bare"));
        Assert.Equal(0, (await ReadZone("labelled")).ExitCode);
        Assert.Equal("eu-west-1b", (await Run(chart, chart.Container)).StandardOutput);

        Write($"{Account}/ca.crt", new TestAuthority().Certificate);
        AssertFails("Cannot read the Node labelled", await ReadZone("labelled"));

        Task<BufferedCommandResult> ReadZone(string node)
        {
            _fields["spec.nodeName"] = node;
            return Run(chart, chart.Pod.InitContainers.Single());
        }
    }

    public void Dispose() => _root.Dispose();

    private static void AssertFails(string message, BufferedCommandResult result)
    {
        Assert.Contains(message, result.StandardError);
        Assert.Equal(1, result.ExitCode);
    }

    /// <summary>The label's name also occurs where it means something else.</summary>
    private static string NodeWith(string label) =>
        $$"""
        {
          "metadata": {
            "labels": {
              "old.{{Label}}": "prefixed",
              {{label}}
              "type": "large"
            },
            "annotations": { "applied": "{\"labels\":{\"{{Label}}\":\"quoted\"} }", "{{Label}}": "annotated" },
            "managedFields": [{ "fieldsV1": { "f:metadata": { "f:labels": { "f:{{Label}}": {} } } } }]
          }
        }
        """;

    private static Task Answer(HttpContext context)
    {
        var node = ($"{context.Request.Headers.Authorization}", context.Request.Path.Value) switch
        {
            ("Bearer secret", "/api/v1/nodes/labelled") => NodeWith($"\"{Label}\": \"eu-west-1b\","),
            ("Bearer secret", "/api/v1/nodes/bare") => NodeWith(""),
            _ => null,
        };
        context.Response.StatusCode = node is null ? 403 : 200;
        return context.Response.WriteAsync(node ?? "{}");
    }

    private async Task<WebApplication> StartApi()
    {
        var certificate = TestCertificate.Node(issuer: null);
        Write($"{Account}/ca.crt", certificate.ExportCertificatePem());
        Write($"{Account}/token", "secret");
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrel(
            kestrel => kestrel.Listen(IPAddress.Loopback, 0, port => port.UseHttps(certificate)));
        var api = builder.Build();
        api.Run(Answer);
        await api.StartAsync();
        _apiPort = new Uri(api.Urls.Single()).Port;
        return api;
    }

    private async Task Mount(Chart chart)
    {
        Directory.CreateDirectory(Rooted("/tmp"));
        foreach (var (name, text) in chart.ConfigMap("kv-files"))
            Write($"/etc/akka-kv/chart/{name}", text);
        Write("/node", "#!/bin/sh\nprintf %s \"$KV_ZONE\"\n");
        await Cli.Wrap("install").WithArguments(["-D", Rooted("/node"), Rooted("/bin/akka-kv")]).ExecuteAsync();
    }

    private async Task<BufferedCommandResult> Run(Chart chart, V1Container container) =>
        await Cli.Wrap(container.Command[0]).WithArguments(container.Command.Skip(1).Select(Rooted))
            .WithEnvironmentVariables(variables =>
            {
                variables.Set("PATH", $"{Rooted("/bin")}:{Environment.GetEnvironmentVariable("PATH")}")
                    .Set("KUBERNETES_SERVICE_HOST", "127.0.0.1").Set("KUBERNETES_SERVICE_PORT", $"{_apiPort}");
                foreach (var (name, value) in chart.ConfigMap("kv-ring"))
                    variables.Set(name, value);
                foreach (var variable in container.Env)
                    variables.Set(variable.Name, Rooted(ValueOf(variable)));
            })
            .WithValidation(CommandResultValidation.None).ExecuteBufferedAsync();

    private string ValueOf(V1EnvVar variable) =>
        variable.Value ?? _fields.GetValueOrDefault(variable.ValueFrom.FieldRef.FieldPath, "");

    private string Rooted(string text) => text.StartsWith('/') ? _root.Path + text : text;

    private void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Rooted(path))!);
        File.WriteAllText(Rooted(path), text);
    }
}
