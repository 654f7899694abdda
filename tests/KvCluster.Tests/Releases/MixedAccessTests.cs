using System.Net;
using KvTesting.Secure;

namespace KvCluster.Tests.Releases;

/// <summary>
/// A node from before API keys could expire and one of today share one access.conf, and talk without TLS.
/// </summary>
[Needs(Need.Releases)]
public sealed class MixedAccessTests : IDisposable
{
    private const string OpenPorts = "kv.access.peer-tls is off";

    private readonly ReleasedBuild _released = new(ReleasedBuild.BeforeAdmission);

    private readonly Cluster _cluster = new(new()
    {
        Nodes = 2,
        Copies = null,
        IsSecure = true,
        JoinsCluster = false,
        Settings = ["kv.access.peer-tls=off"],
    });

    private Node Old => _cluster[0];

    private Node New => _cluster[1];

    private TestSecureFolder Folder => _cluster.Secure!;

    [Fact]
    public async Task A_key_that_expires_never_works_on_the_old_node_and_only_until_its_date_on_the_new_one()
    {
        var expires = DateTimeOffset.UtcNow.AddDays(13);
        using var client = Folder.Client(Folder.AddKey("ci", "admin = true", expires));
        await Start();
        await Run(_released.Node, "secure", "key", "add", "other", "--monitor", "--dir", Folder.Path);
        await Run(_released.Node, "secure", "key", "remove", "other", "--dir", Folder.Path);
        var listing = await Run(KvNodeBinary.Path, "secure", "key", "list", "--dir", Folder.Path);
        Assert.Contains($"expires on {expires:u}", listing);

        using var admin = _cluster.NewHttpClient();
        Assert.Contains("kv_access_files_rejected 0", await admin.GetStringAsync(At(Old, "/metrics")));
        Assert.Contains("missing or unknown", await Refusal(client, Old));
        var metrics = await client.GetStringAsync(At(New, "/metrics"));
        Assert.Matches(@"kv_access_api_key_time_left_seconds 112\d{4}\b", metrics);

        using var watch = new StreamReader(await client.GetStreamAsync(At(New, "/v0/watch?prefix=a")));
        var soon = DateTimeOffset.UtcNow.AddSeconds(6);
        var file = await File.ReadAllTextAsync(Folder.FileOf("access.conf"));
        Folder.Write("access.conf", file.Replace($"{expires:yyyyMMddHHmmss}", $"{soon:yyyyMMddHHmmss}"));

        Assert.Contains($"expired on {soon:u}", await watch.ReadToEndAsync().WaitAsync(Eventually.Patience));
        Assert.Contains($"expired on {soon:u}", await Refusal(client, New));
    }

    [Fact]
    public async Task Both_status_commands_warn_and_still_succeed()
    {
        var monitor = Folder.AddKey("dashboard", "monitor = true", DateTimeOffset.UtcNow.AddDays(13));
        await Start();
        using var client = Folder.Client(monitor);
        var report = await Eventually.Holds(
            () => client.GetStringAsync(At(New, "/v0/cluster")), text => text.Contains("\"healthy\""),
            "the ring is healthy", Eventually.Patience);

        string[] outputs =
        [
            await Run(KvNodeBinary.Path, "status", "--url", $"{_cluster.UrlOf(Old)},{_cluster.UrlOf(New)}"),
            await Run(_released.Node, "status", "--url", $"{_cluster.UrlOf(New)}"),
            await Run(KvNodeBinary.Pbm, $"127.0.0.1:{New.PbmPort}", "kv", "status", "--check"),
        ];

        Assert.All(outputs, output => Assert.Matches($@"(?s){OpenPorts}.*an API key expires .*\(dashboard\)", output));
        Assert.Matches($"{OpenPorts}.*an API key expires ", report);
        Assert.DoesNotContain("dashboard", report);
    }

    public void Dispose() => _cluster.Dispose();

    private async Task Start()
    {
        await _released.Make();
        Old.Binary = _released.Node;
        await _cluster.StartStopped();
    }

    private Uri At(Node node, string path) => new(_cluster.UrlOf(node), path);

    private async Task<string> Refusal(HttpClient client, Node node)
    {
        using var answer = await client.GetAsync(At(node, "/metrics"));
        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
        return await answer.Content.ReadAsStringAsync();
    }

    private async Task<string> Run(params string[] arguments)
    {
        var variables = new Dictionary<string, string> { ["KV_API_KEY"] = Folder.AdminKey, ["KV_CA"] = Folder.CaFile };
        using var command = new ChildProcess(arguments, variables);
        await command.WaitForExit(Eventually.Patience);
        Assert.True(command.ExitCode == 0, command.Output);
        return command.Output;
    }
}
