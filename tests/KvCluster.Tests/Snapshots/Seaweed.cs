namespace KvCluster.Tests.Snapshots;

/// <summary>A real S3 server on loopback, which checks signatures.</summary>
public sealed class Seaweed : IDisposable
{
    private const string Identities =
        """{"identities":[{"name":"kv","credentials":[{"accessKey":"id","secretKey":"key"}],"actions":["Admin"]}]}""";

    private const string Retention =
        "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
        + "<Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>";

    private readonly TestFolder _folder = new();
    private readonly ChildProcess _server;

    public Seaweed()
    {
        var folder = _folder.Path;
        File.WriteAllText($"{folder}/s3.json", Identities);
        string[] ports =
        [
            "master.port", "master.port.grpc", "volume.port", "volume.port.grpc", "filer.port", "filer.port.grpc",
            "s3.port.grpc",
        ];
        _server = new(
            [
                "-logtostderr", "server", $"-dir={folder}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1",
                "-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=64", "-volume.max=32",
                "-s3", $"-s3.port={Port}", "-s3.port.iceberg=0", $"-s3.config={folder}/s3.json",
                $"-s3.localSocket={folder}/s3.sock", $"-filer.localSocket={folder}/filer.sock",
                .. ports.Select(name => $"-{name}={FreePorts.Next()}"),
            ],
            new Dictionary<string, string> { ["AWS_EC2_METADATA_DISABLED"] = "true" },
            "weed");
    }

    /// <summary>Begins a script: it gets this server's keys, and none of the machine's settings for AWS.</summary>
    public static string Credentials =>
        "unset ${!AWS_@}; export HOME=$PWD AWS_EC2_METADATA_DISABLED=true "
        + "AWS_ACCESS_KEY_ID=id AWS_SECRET_ACCESS_KEY=key";

    /// <summary>The same keys, for a process that no script starts.</summary>
    public static IReadOnlyDictionary<string, string> Variables { get; } = new Dictionary<string, string>
    {
        ["AWS_EC2_METADATA_DISABLED"] = "true",
        ["AWS_ACCESS_KEY_ID"] = "id",
        ["AWS_SECRET_ACCESS_KEY"] = "key",
        ["AWS_SESSION_TOKEN"] = "",
        ["no_proxy"] = "*",
    };

    public int Port { get; } = FreePorts.Next();

    public string Options => $"--s3-endpoint http://127.0.0.1:{Port} --s3-region us-east-1";

    /// <summary>The command for a signed request.</summary>
    public string Curl(string target) =>
        $"curl -sSf --aws-sigv4 aws:amz:us-east-1:s3 -u id:key 'http://127.0.0.1:{Port}/{target}'";

    /// <param name="withObjectLock">It then keeps each new version for a day, against anyone's will.</param>
    internal async Task CreateBucket(Shell shell, string name, bool withObjectLock = false)
    {
        var put = $"{Curl(name)} -X PUT" + (withObjectLock ? " -H 'x-amz-bucket-object-lock-enabled: true'" : "");
        await Eventually.Holds(
            () => shell.Run(put), said => said == "" || _server.HasExited, "a new bucket", Shell.Limit, everyMs: 200);
        Assert.False(_server.HasExited, _server.Output);
        if (!withObjectLock)
            return;
        // Older versions of curl do not send the hash that they sign.
        Assert.Equal("", await shell.Run(
            $"""
            {Curl($"{name}?object-lock=")} -X PUT -H 'Content-Type: application/xml' --data-binary '{Retention}' \
              -H "x-amz-content-sha256: $(printf %s '{Retention}' | sha256sum | cut -c -64)"
            """));
    }

    public void Dispose()
    {
        _server.Dispose();
        _folder.Dispose();
    }
}
