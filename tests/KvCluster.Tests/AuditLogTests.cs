using KvTesting.Platform;

namespace KvCluster.Tests;

[Needs(Need.Jq)]
public sealed class AuditLogTests
{
    [Theory]
    [InlineData("local --nodes 3", "text")]
    [InlineData("run", "json")]
    public async Task The_line_in_the_manual_finds_each_write_once_at_any_log_level(string command, string format)
    {
        using var folder = new TestFolder();
        var port = FreePorts.NextTen();
        var script = $"""
            exec dotnet "$0" {command} --data data "$@" --set 'kv.audit.write-prefixes=[""]' \
              --set kv.log.level=error --set kv.log.format={format} \
              --http-port {port} --remote-port {port + 3} --pbm-port {port + 6}
            """;
        using var ring = new ChildProcess(
            ["-c", script, KvNodeBinary.Path, .. BusyMachine.Arguments], program: "bash", folder: folder.Path);
        using var client = new RawClient(new Uri($"http://127.0.0.1:{port}"));
        await Eventually.Holds(
            () => client.Transact(new { op = "delete", key = "user/10" }), answer => answer.IsSuccess,
            "the ring takes transactions", Shell.Limit, everyMs: 100);

        await client.Put("user/1", "v");
        await client.Transact(new { op = "delete", key = "user/1" }, new { op = "delete", key = "user/2" });
        await client.Call(HttpMethod.Delete, "/v0/keys?prefix=user/");
        await client.Call(HttpMethod.Delete, "/v0/keys?prefix=other/");
        ring.Send(Signal.Terminate);
        await ring.WaitForExit(Shell.Limit);

        await File.WriteAllTextAsync(Path.Combine(folder.Path, "ring.log"), ring.Output);
        Assert.Equal(["put ok", "delete ok", "delete-prefix ok"], await AskWhoChanged(folder));
    }

    private static async Task<IEnumerable<string>> AskWhoChanged(TestFolder folder)
    {
        var page = await File.ReadAllLinesAsync(Path.Combine(Repository.Root, "docs/operate/audit.md"));
        var recipe = page.Single(line => line.StartsWith("jq ", StringComparison.Ordinal));
        using var jq = new ChildProcess(["-c", recipe], program: "bash", folder: folder.Path);
        await jq.WaitForExit(Eventually.Patience);
        return jq.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line)!).Select(json => $"{json["operation"]} {json["outcome"]}");
    }
}
