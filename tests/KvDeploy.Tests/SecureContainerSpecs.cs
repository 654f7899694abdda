using CliWrap;
using CliWrap.Buffered;
using Xunit.Abstractions;

namespace KvDeploy.Tests;

/// <summary>Runs the secured chart and Compose file, on files made as the manual says.</summary>
[Needs(Need.Sandboxes, Need.Curl, Need.ShellTools)]
public sealed class SecureContainerSpecs(ITestOutputHelper output) : IAsyncLifetime
{
    private const string Nodes = "kv-nodes.store.svc.cluster.local";
    private const string Secured = "secure.secret=kv-secure";

    private readonly SandboxHost _host = new();
    private readonly TestFolder _folder = new();
    private string _adminKey = "";

    [Fact, Needs(Need.Helm)]
    public async Task An_open_release_is_secured_follows_its_secret_to_a_new_authority_and_monitor_key_and_grows()
    {
        var pods = await Prepare("replicas=3");
        await pods.Reconcile();

        pods.Chart = await Chart.Quick(Secured, "kv.access { peer-tls = off, plain = on, enforce = off }");
        await pods[2].Run(pods.PreStop);
        await pods.Delete([2]);
        await pods.Reconcile();
        await pods[2].Run("curl", "-fsS", "-X", "PUT", "-d", "kept", "127.0.0.1:8080/v0/entity?id=old");

        await pods.Delete([0, 1, 2]);
        pods.Chart = await Chart.Quick(Secured);
        await pods.Reconcile();
        await AssertSecured(pods[0], pods.Chart.HostOf(1));
        Assert.Equal("kept\n", await pods[0].Run("sh", "-c",
            $"curl -sS --cacert $KV_CA --oauth2-bearer {_adminKey} 'https://localhost:8443/v0/entity?id=old'"));
        Assert.Equal(4, (await pods[0].Try("pbm", "kv", "leave")).ExitCode);

        await ReplaceAuthorityAndMonitorKey(pods);

        pods.Chart = await Chart.Quick($"{Secured},replicas=4");
        await pods.Reconcile();
        await pods[3].Run("pbm", "kv", "moves", "--wait");
        await AssertSecured(pods[3], Nodes);
    }

    [Fact, Needs(Need.Helm, Need.OpenSsl)]
    public async Task On_a_secret_as_cert_manager_writes_it_the_CronJob_saves_and_a_Job_restores_a_lost_ring()
    {
        const string Values = Secured + ",secure.tlsSecret=kv-tls,snapshots.schedule=@daily,snapshots.keep=1,"
            + "snapshots.place=/snapshots,snapshots.claim=saved,snapshots.secret=job";
        var pods = await Prepare(Values);
        await IssueThroughAnIntermediate();
        await Shell("mkdir job; cp secure/snapshots.key job/KV_API_KEY");
        pods.Secrets["kv-tls"] = _folder.Path;
        pods.Secrets["job"] = Path.Combine(_folder.Path, "job");
        await pods.Reconcile();
        await AssertSecured(pods[0], pods.Chart.HostOf(1));
        Assert.Contains("can stop:", await pods[2].Run(pods.PreStop));

        var pruned = (await pods.RunSnapshotJob()).Trim();
        await pods.Delete([0], withVolumes: true);
        var kept = (await pods.RunSnapshotJob()).Trim();
        var listed = await pods.RunSnapshotJob(["akka-kv", "snapshot", "list"]);
        Assert.Equal((false, true), (listed.Contains(pruned), listed.Contains(kept)));

        await pods.Delete([1, 2], withVolumes: true);
        // The Service's name still leads to the lost pods, which a founder that looks for a ring would wait for.
        pods.Chart = await Chart.Quick($"{Values},replicas=1,ring.bootstrap=true");
        await pods.Reconcile();
        await Shell($"printf %s {_adminKey} > job/KV_API_KEY");
        await pods.RunSnapshotJob(["akka-kv", "snapshot", "restore", "--id", kept]);
        Assert.Equal("v\n", await pods[0].Run(
            "env", $"KV_API_KEY={_adminKey}", "akka-kv", "get", "k", "--url", $"https://{pods.Chart.HostOf(0)}:8443"));
    }

    [Fact, Needs(Need.DockerCompose)]
    public async Task The_secured_compose_services_form_a_ring_and_take_a_key_that_is_added_outside()
    {
        var commands = Manual.Commands("operate/containers.md", "Securing Compose");
        _adminKey = await Shell($"{commands} printf %s $KV_API_KEY");

        var nodes = await Compose.Up(_host, Path.Combine(_folder.Path, "secure"));

        await AssertSecured(nodes[0], "kv2");
        await nodes[0].Run("env", $"KV_API_KEY={_adminKey}", "pbm", "kv", "status");
        await Writes(nodes[0], "kv3", (await Shell("akka-kv secure key add app --write k")).Trim());
    }

    public Task InitializeAsync() => _host.Open();

    public async Task DisposeAsync()
    {
        output.WriteLine(_host.Output);
        await _host.DisposeAsync();
        _folder.Dispose();
    }

    private static Task AllLog(Pods pods, string text, int times) => Eventually.Holds(
        () => Task.FromResult(Enumerable.Range(0, 3).Min(pod => pods[pod].Process.Output.Split(text).Length - 1)),
        count => count >= times, $"each pod logs '{text}' {times} times", Sandbox.Limit, 50);

    private static async Task<string> Put(Sandbox from, string host, string key) => (await from.Run(
        "sh", "-c", $"curl -sS -o /dev/null -w '%{{http_code}}' --cacert $KV_CA -H 'Authorization: Bearer {key}' "
            + $"-X PUT -d v 'https://{host}:8443/v0/entity?id=k&ack=3'")).Trim();

    private static Task Writes(Sandbox from, string host, string key) => Eventually.Holds(
        () => Put(from, host, key), status => status == "201", "all three replicas answer", Sandbox.Limit, 500);

    private async Task AssertSecured(Sandbox from, string host)
    {
        await Writes(from, host, _adminKey);
        Assert.Equal("401", await Put(from, host, "wrong"));
        Assert.Contains("https-required", await from.Run("curl", "-s", $"http://{host}:8080/v0/entity?id=k"));
        Assert.Equal("", await from.Run("find", "/etc/akka-kv/secure", "-name", "ca*.key"));
    }

    private async Task ReplaceAuthorityAndMonitorKey(Pods pods)
    {
        foreach (var (done, step) in ((string[])["ca rotate", "host --all", "ca retire"]).Index())
        {
            await Shell($"akka-kv secure {step}");
            await pods.UpdateSecrets();
            await AllLog(pods, "Using the certificate", times: done + 2);
            Assert.Equal("201", await Put(pods[0], pods.Chart.HostOf(1), _adminKey));
        }

        await Shell($"akka-kv secure key add next --monitor > secure/{Nodes}/monitor.key");
        await Shell("akka-kv secure key remove monitor");
        await pods.UpdateSecrets();
        await AllLog(pods, "Using access.conf", times: 2);
        Assert.Contains("can stop:", await pods[1].Run(pods.PreStop));
    }

    /// <summary>Also takes the certificates out of the first Secret.</summary>
    private Task<string> IssueThroughAnIntermediate() => Shell($$"""
        issue() { openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=$1 -keyout $1.key -out $1.crt "${@:2}"; }
        issue ca
        issue middle -CA ca.crt -CAkey ca.key
        issue tls -CA middle.crt -CAkey middle.key -addext basicConstraints=CA:false \
          -addext extendedKeyUsage=serverAuth,clientAuth -addext 'subjectAltName=DNS:{{Nodes}},DNS:*.{{Nodes}}'
        cat middle.crt >> tls.crt
        rm secure/{{Nodes}}/{ca,node}.*
        """);

    private async Task<Pods> Prepare(string values)
    {
        var commands = Manual.Commands("operate/kubernetes.md", "Installing").Split("\n\n");
        Assert.Equal(4, commands.Length);
        _adminKey = await Shell($"{commands[0].Replace("kv.default", "kv.store")}; printf %s $ADMIN_KEY");
        var chart = await Chart.Quick(values);
        return new(_host, chart) { Secrets = { ["kv-secure"] = $"{_folder.Path}/secure/{Nodes}" } };
    }

    /// <summary>On the operator's machine, outside the sandboxes.</summary>
    private async Task<string> Shell(string script) => await Cli.Wrap("bash").WithWorkingDirectory(_folder.Path)
        .WithArguments(["-ec", $"akka-kv() {{ dotnet \"$0\" \"$@\"; }}; {script}", KvNodeBinary.Path])
        .ExecuteBufferedAsync();
}
