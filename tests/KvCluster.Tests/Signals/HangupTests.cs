using System.Globalization;
using System.Net;
using KvTesting.Platform;
using KvTesting.Secure;

namespace KvCluster.Tests.Signals;

public sealed class HangupTests
{
    private const string Welcome = "Ctrl+C stops all nodes";

    private readonly int _port = FreePorts.NextTen();

    private string Ports => $"--http-port {_port} --remote-port {_port + 3} --pbm-port {_port + 6}";

    [Fact, OnlyOn(Systems.Unix)]
    public async Task A_node_reloads_even_under_nohup_and_survives_hangups_while_it_starts_and_stops()
    {
        NodeErrors.Expect(3003);
        using var secure = new TestSecureFolder();
        using var folder = new TestFolder();
        using var node = new ChildProcess(
            [
                "dotnet", KvNodeBinary.Path, "run", "--data", folder.Path, "--secure", secure.Path, .. Ports.Split(' '),
                "--https-port", $"{_port + 9}", "--set", "kv.access.reload-interval=1h",
            ],
            program: "nohup");
        await Shows(() => node.Output, "Settings that differ");
        node.Send(Signal.Hangup);
        await Shows(() => node.Output, "Reloading certificates and API keys on SIGHUP");
        await Shows(() => node.Output, "Ready at");
        using var client = secure.Client(secure.AddKey("prometheus", "monitor = true"));
        var metrics = $"https://localhost:{_port + 9}/metrics";
        Assert.Equal(HttpStatusCode.Unauthorized, (await client.GetAsync(metrics)).StatusCode);

        secure.Write("node.pem", "not a certificate");
        node.Send(Signal.Hangup);

        await Shows(() => node.Output, "Keeping the previous certificate");
        Assert.Contains("kv_access_files_rejected 1", await client.GetStringAsync(metrics), StringComparison.Ordinal);

        using var hangups = new ChildProcess(
            ["-c", $"kill {node.Id}; while kill -HUP {node.Id}; do sleep 0.005; done"], program: "sh");
        await node.WaitForExit(Eventually.Patience);
        Assert.True(node.ExitCode == 0, $"exit code {node.ExitCode}:\n{node.Output}");
    }

    [Fact, Needs(Need.Terminal)]
    public async Task A_node_that_logs_to_a_closed_terminal_serves_and_stops_cleanly()
    {
        using var terminal = new Terminal($"(trap : HUP; {Command("run")}; echo exit $? > result); :");
        using var client = new RawClient(new Uri($"http://127.0.0.1:{_port}"));
        await Shows(() => terminal.Screen, "Ready at");

        await terminal.Close();

        Assert.Equal(201, (int?)(await client.Put("k", "v")).Status);
        Signal.Send(Assert.Single(terminal.Programs), Signal.Terminate);
        await Shows(() => terminal.Read("result"), "exit 0");
    }

    [Fact, Needs(Need.Terminal)]
    public async Task Closing_its_terminal_ends_a_local_cluster_and_all_its_nodes()
    {
        using var terminal = new Terminal($"{Command("local --nodes 2")}; :");
        await Shows(() => terminal.Screen, Welcome);
        Assert.Equal(3, terminal.Programs.Length);

        await terminal.Close();

        await terminal.ProgramsEnd();
    }

    [Fact, Needs(Need.Terminal)]
    public async Task Under_nohup_a_local_cluster_outlives_its_terminal()
    {
        using var terminal = new Terminal($"nohup {Command("local --nodes 1")} & echo $! > id; wait");
        using var client = new RawClient(new Uri($"http://127.0.0.1:{_port}"));
        await Shows(() => terminal.Read("nohup.out"), Welcome);

        await terminal.Close();

        await Shows(() => terminal.Read("nohup.out"), "Ignoring SIGHUP");
        Assert.Equal(201, (int?)(await client.Put("k", "v")).Status);
        Signal.Send(int.Parse(terminal.Read("id"), CultureInfo.InvariantCulture), Signal.Terminate);
        await terminal.ProgramsEnd();
    }

    private static Task<string> Shows(Func<string> output, string text) => Eventually.Holds(
        () => Task.FromResult(output()), seen => seen.Contains(text, StringComparison.Ordinal), text,
        Eventually.Patience);

    private string Command(string verb) =>
        $"dotnet \"$NODE\" {verb} --data \"$DATA\" {Ports} " + string.Join(' ', BusyMachine.Arguments);
}
