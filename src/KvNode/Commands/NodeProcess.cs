using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using KvMessages.Admin;

namespace KvNode.Commands;

/// <summary>
/// A child process that runs one node. It stops when its standard input closes, so it cannot outlive this process.
/// </summary>
internal sealed class NodeProcess : IDisposable
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(50);

    /// <summary>After this many "not ready" responses, the node is assumed to need an operator.</summary>
    private const int MostRefusals = 100;

    private readonly LocalCluster.Node _node;
    private readonly Process _process;

    private NodeProcess(LocalCluster.Node node, Process process)
    {
        _node = node;
        _process = process;
        Ended = EndAsync();
    }

    public string Name => _node.Name;

    /// <summary>The exit code.</summary>
    public Task<int> Ended { get; }

    public static NodeProcess Start(LocalCluster.Node node)
    {
        var start = new ProcessStartInfo(Environment.ProcessPath!)
        {
            RedirectStandardInput = true,
            RedirectStandardError = true,
        };
        // The host `dotnet` wants the assembly first; an executable of our own does not.
        if (Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "dotnet")
            start.ArgumentList.Add(typeof(NodeProcess).Assembly.Location);
        foreach (var argument in node.Arguments)
            start.ArgumentList.Add(argument);
        // These nodes share the cores, so each needs fewer heaps than the one per core that NativeHeap allows.
        start.Environment.TryAdd("MALLOC_ARENA_MAX", "2");

        var process = new Process { StartInfo = start };
        process.ErrorDataReceived += (_, line) => Print(node.Name, line.Data);
        process.Start();
        process.BeginErrorReadLine();
        return new NodeProcess(node, process);
    }

    /// <summary>Waits until the node serves; false if it exits, keeps refusing, or times out.</summary>
    public async Task<bool> WaitUntilReadyAsync(TimeSpan limit)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = limit };
        using var timer = new PeriodicTimer(LookEvery);
        using var deadline = new CancellationTokenSource(limit);
        var refusals = 0;
        try
        {
            while (await timer.WaitForNextTickAsync(deadline.Token))
            {
                if (Ended.IsCompleted)
                {
                    await Console.Error.WriteLineAsync(
                        $"{Name} has ended with exit code {await Ended} before it was ready");
                    return false;
                }

                var status = await StatusAsync(http, deadline.Token);
                if (status == HttpStatusCode.OK || (status is not null && await IsFetchingAsync(http, deadline.Token)))
                    return true;
                if (status is not null && ++refusals == MostRefusals)
                {
                    await Console.Error.WriteLineAsync($"{Name} is not ready: the lines above say why");
                    return false;
                }
            }
        }
        catch (OperationCanceledException)
        {
            await Console.Error.WriteLineAsync($"{Name} was not ready within {limit.TotalSeconds} s");
        }

        return false;
    }

    /// <summary>Asks the node to stop, and kills it if it does not stop in time.</summary>
    public async Task StopAsync(TimeSpan limit)
    {
        _process.StandardInput.Close();
        using var deadline = new CancellationTokenSource(limit);
        try
        {
            await Ended.WaitAsync(deadline.Token);
        }
        catch (OperationCanceledException)
        {
            await Console.Error.WriteLineAsync($"{Name} did not stop within {limit.TotalSeconds} s and was killed");
            _process.Kill();
        }
    }

    public void Dispose() => _process.Dispose();

    private static void Print(string name, string? line)
    {
        if (line is not null)
            Console.Error.WriteLine($"{name} | {line}");
    }

    /// <returns>Null while the node cannot be reached.</returns>
    private async Task<HttpStatusCode?> StatusAsync(HttpClient http, CancellationToken deadline)
    {
        try
        {
            using var answer = await http.GetAsync($"{_node.Url}/health/ready", deadline);
            return answer.StatusCode;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    /// <summary>A node that is being refilled serves, but is not ready for long, or until an operator acts.</summary>
    private async Task<bool> IsFetchingAsync(HttpClient http, CancellationToken deadline)
    {
        try
        {
            var cluster = await http.GetFromJsonAsync(
                $"{_node.Url}/v0/cluster", AdminJson.Default.ClusterReport, deadline);
            return cluster!.Members.Any(member => member.Address == cluster.Node
                && member.Report?.Transfer?.Stage is "refilling" or "catching-up");
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private async Task<int> EndAsync()
    {
        await _process.WaitForExitAsync();
        return _process.ExitCode;
    }
}
