using System.Globalization;
using System.Net.Sockets;
using KvTesting.Platform;

namespace KvCluster.Tests.Faults;

/// <summary>Standard output and error go to a pipe that is full from the start.</summary>
[Needs(Need.ShellTools, Need.Linux)]
public sealed class UnreadLogTests : IDisposable
{
    private const string Metric = "kv_log_dropped_lines_total ";

    private readonly TestFolder _folder = new();
    private readonly int _port = FreePorts.NextTen();
    private readonly RawClient _client;

    public UnreadLogTests() => _client = new RawClient(new Uri($"http://127.0.0.1:{_port}"));

    public void Dispose()
    {
        _client.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("run --set kv.log.level=debug --set akka.stdout-loglevel=DEBUG")]
    [InlineData("local --nodes 1")]
    public async Task A_node_serves_and_stops_although_nobody_reads_its_output(string command)
    {
        using var node = Start(command);
        await Serves();

        await Stop(node);
    }

    [Fact]
    public async Task Dropped_lines_are_counted_in_a_metric_and_in_a_line_of_JSON()
    {
        using var node = Start("run --set kv.log.level=debug --set kv.log.format=json --set kv.audit.read-prefixes=a");
        await Serves();

        await OverfillLog();
        var before = await LogAndCountDropped();
        var dropped = await LogAndCountDropped();
        Assert.InRange(dropped - before, 100, long.MaxValue);
        await Serves();
        using var reader = new ChildProcess(["pipe"], program: "cat", folder: _folder.Path);
        await Shell.Says(reader, "\"EventId\":13,");
        await Stop(node);
        await reader.WaitForExit(Eventually.Patience);

        var events = reader.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line)!).ToLookup(line => (int)line["EventId"]!);
        Assert.InRange(events[13].Sum(line => (long)line["State"]!["Count"]!), dropped, long.MaxValue);
        Assert.Single(events[1]);
        Assert.Single(events[4]);
    }

    [Fact]
    public async Task Dropped_audit_records_are_counted_apart()
    {
        using var node = Start("run --set kv.audit.read-prefixes=a");
        await Serves();

        await OverfillLog();
        var metrics = (await _client.Call(HttpMethod.Get, "/metrics")).Body;
        using var reader = new ChildProcess(["pipe"], program: "cat", folder: _folder.Path);
        await Shell.Says(reader, "log line(s) of Akka.Kv.Audit");

        var lost = 2000 - reader.Output.AsSpan().Count("Audit[3102]");
        Assert.Contains($"Dropped {lost} log line(s) of Akka.Kv.Audit", reader.Output);
        Assert.Contains($"\nkv_audit_dropped_records_total {lost}\n", metrics);
    }

    [Fact]
    public async Task The_last_line_of_a_stop_counts_the_audit_records_that_were_not_read()
    {
        using var node = Start("run --set kv.audit.read-prefixes=a");
        await Serves();
        // It keeps the pipe open, but reads only when the node has gone.
        const string Script = "exec < pipe; echo open; until [ -e stopped ]; do sleep 0.1; done; cat";
        using var reader = new ChildProcess(["-c", Script], program: "bash", folder: _folder.Path);
        await Shell.Says(reader, "open");
        await OverfillLog();

        await Stop(node);
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "stopped"), "");
        await reader.WaitForExit(Eventually.Patience);

        Assert.Contains("Dropped 2000 log line(s) of Akka.Kv.Audit", reader.Output.TrimEnd().Split('\n')[^1]);
    }

    /// <summary>A folder as standard input makes the loop that reads it throw.</summary>
    [Theory]
    [InlineData("run --end-with-stdin < /", 134)]
    [InlineData("run --set kv.log.format=none", 2)]
    public async Task A_failure_ends_the_process_although_nobody_reads_its_output(string command, int exitCode)
    {
        NodeErrors.Expect($"crashed with exit code {exitCode}");
        using var node = Start(command);

        await node.WaitForExit(Eventually.Patience);

        Assert.Equal(exitCode, node.ExitCode);
    }

    private static async Task Stop(ChildProcess node)
    {
        node.Send(Signal.Terminate);
        await node.WaitForExit(Eventually.Patience);
        Assert.Equal(0, node.ExitCode);
    }

    private ChildProcess Start(string command)
    {
        var script = $"""
            ulimit -c 0; mkfifo pipe; exec 3<>pipe
            yes '' | dd of=pipe bs=4096 iflag=fullblock oflag=nonblock
            exec dotnet "$0" {command} --data data "$@" \
              --http-port {_port} --remote-port {_port + 3} --pbm-port {_port + 6} >&3 2>&3
            """;
        return new(["-c", script, KvNodeBinary.Path, .. BusyMachine.Arguments], program: "bash", folder: _folder.Path);
    }

    private Task<Answer> Serves() => Eventually.Holds(
        () => _client.Put("k", "v"), put => put.IsSuccess, "a write is taken", Eventually.Patience, everyMs: 100);

    /// <summary>Causes 2,000 audit records. Each takes 6 KB, since a + is escaped.</summary>
    private async Task OverfillLog()
    {
        var reads = Enumerable.Range(0, 100).Select(i => new { op = "get", key = $"a{i}{new string('+', 1000)}" });
        for (var i = 0; i < 20; i++)
            await _client.Transact(reads);
    }

    /// <summary>A malformed body is logged before it is answered.</summary>
    private async Task<long> LogAndCountDropped()
    {
        var request = Encoding.ASCII.GetBytes(
            "PUT /v0/entity?id=k HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\nnot a chunk\r\n");
        for (var i = 0; i < 100; i++)
        {
            using var connection = new TcpClient();
            await connection.ConnectAsync("127.0.0.1", _port);
            await connection.GetStream().WriteAsync(request);
            using var answer = new StreamReader(connection.GetStream());
            Assert.Equal("HTTP/1.1 400 Bad Request", await answer.ReadLineAsync().WaitAsync(Eventually.Patience));
        }

        var lines = (await _client.Call(HttpMethod.Get, "/metrics")).Body.Split('\n');
        var sample = lines.Single(line => line.StartsWith(Metric, StringComparison.Ordinal));
        return long.Parse(sample.Split(' ')[1], CultureInfo.InvariantCulture);
    }
}
