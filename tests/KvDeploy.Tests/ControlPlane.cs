using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using k8s;
using KvTesting.Secure;

namespace KvDeploy.Tests;

/// <summary>Kubernetes' own API server, scheduler and some of its controllers, on the loopback interface.</summary>
public sealed class ControlPlane : IAsyncLifetime
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(3);

    private readonly TestFolder _folder = new();
    private readonly List<(string Name, ChildProcess Process)> _servers = [];
    private readonly string _token = RandomNumberGenerator.GetHexString(32);
    private readonly int _port = FreePorts.Next();
    private Kubernetes? _api;

    internal Kubernetes Api => _api!;

    public async Task InitializeAsync()
    {
        using var certificate = TestCertificate.Node(issuer: null);
        using var key = certificate.GetECDsaPrivateKey()!;
        await File.WriteAllTextAsync(PathOf("server.pem"), certificate.ExportCertificatePem());
        await File.WriteAllTextAsync(PathOf("server.key"), key.ExportECPrivateKeyPem());
        await File.WriteAllTextAsync(PathOf("tokens.csv"), $"{_token},tests,tests,system:masters");
        var config = ConfigFor("default");
        _api = new(await KubernetesClientConfiguration.BuildConfigFromConfigFileAsync(new FileInfo(config)));

        StartApiServer(StartEtcd());
        await Until(IsReady, isReady => isReady, "the API server is ready", StartLimit);
        string[] client = [$"--kubeconfig={config}", "--secure-port=0", "--leader-elect=false", "--kube-api-qps=200"];
        Start("kube-scheduler", client);
        Start(
            "kube-controller-manager",
            [
                .. client, "--controllers=statefulset,disruption,persistentvolume-binder,cronjob,garbagecollector",
                "--pvclaimbinder-sync-period=1s", "--concurrent-cron-job-syncs=1",
            ]);
    }

    public Task DisposeAsync()
    {
        _api?.Dispose();
        _servers.ForEach(server => server.Process.Dispose());
        _folder.Dispose();
        return Task.CompletedTask;
    }

    /// <returns>The path of a kubeconfig whose default is this namespace.</returns>
    internal string ConfigFor(string space)
    {
        var path = PathOf($"{space}.yaml");
        File.WriteAllText(path, $$"""
            apiVersion: v1
            kind: Config
            current-context: tests
            contexts: [{name: tests, context: {cluster: tests, user: tests, namespace: {{space}} } }]
            users: [{name: tests, user: {token: "{{_token}}"} }]
            clusters:
              - name: tests
                cluster: {server: "https://127.0.0.1:{{_port}}", certificate-authority: "{{PathOf("server.pem")}}"}
            """);
        return path;
    }

    /// <summary>Waits as <see cref="Eventually"/> does, but fails at once if a server has ended.</summary>
    internal Task<T> Until<T>(Func<Task<T>> observe, Func<T, bool> condition, string what, TimeSpan? limit = null)
    {
        return Eventually.Holds(Observe, condition, what, limit ?? 2 * Eventually.Patience, everyMs: 100);

        Task<T> Observe()
        {
            foreach (var (name, process) in _servers.Where(server => server.Process.HasExited))
                Assert.Fail($"{name} ended with {process.ExitCode}:\n{process.Output}");
            return observe();
        }
    }

    private string StartEtcd()
    {
        var (clients, peers) = ($"http://127.0.0.1:{FreePorts.Next()}", $"http://127.0.0.1:{FreePorts.Next()}");
        Start(
            "etcd",
            [
                $"--data-dir={PathOf("etcd")}", $"--listen-client-urls={clients}", $"--advertise-client-urls={clients}",
                $"--listen-peer-urls={peers}", $"--initial-advertise-peer-urls={peers}",
                $"--initial-cluster=default={peers}",
            ]);
        return clients;
    }

    private void StartApiServer(string etcd) => Start(
        "kube-apiserver",
        [
            $"--etcd-servers={etcd}", "--bind-address=127.0.0.1", $"--secure-port={_port}",
            "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
            $"--tls-cert-file={PathOf("server.pem")}", $"--tls-private-key-file={PathOf("server.key")}",
            $"--token-auth-file={PathOf("tokens.csv")}", "--service-account-issuer=tests",
            $"--service-account-key-file={PathOf("server.pem")}",
            $"--service-account-signing-key-file={PathOf("server.key")}", "--enable-priority-and-fairness=false",
            // Each of these needs a controller that does not run here.
            "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition,StorageObjectInUseProtection",
        ]);

    private void Start(string program, string[] arguments) =>
        _servers.Add((program, new(arguments, new Dictionary<string, string> { ["TZ"] = "UTC" }, program)));

    private async Task<bool> IsReady()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(Api.BaseUri, "readyz"));
        request.Headers.Authorization = new("Bearer", _token);
        try
        {
            using var response = await Api.HttpClient.SendAsync(request);
            return response.StatusCode == HttpStatusCode.OK;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private string PathOf(string file) => Path.Combine(_folder.Path, file);
}
