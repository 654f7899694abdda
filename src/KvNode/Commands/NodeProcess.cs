using System.Diagnostics;
using System.Text;
using Akka.Kv.Testing;
using KvNode.Admin;
using KvPlatform.Processes;

namespace KvNode.Commands;

/// <summary>A node of <c>akka-kv local</c>. Its log lines appear in this process's, after its name.</summary>
internal sealed class NodeProcess : IDisposable
{
    private static readonly TimeSpan PollEvery = TimeSpan.FromMilliseconds(50);

    /// <summary>After this many "not ready" responses, the node is assumed to need an operator.</summary>
    private const int MaxRefusals = 100;

    private readonly LocalCluster.Node _node;
    private readonly ChildNode _child;

    private NodeProcess(LocalCluster.Node node, ChildNode child) => (_node, _child) = (node, child);

    /// <summary>The words that start this program.</summary>
    public static string[] Program => OwnProgram.Words(typeof(NodeProcess).Assembly);

    public string Name => _node.Name;

    /// <summary>The exit code.</summary>
    public Task<int> Ended => _child.Ended;

    /// <param name="memory">The node's share of the memory, in bytes.</param>
    public static NodeProcess Start(LocalCluster.Node node, long memory)
    {
        var start = new ProcessStartInfo(Program[0], [.. Program[1..], .. node.Arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardError = true,
            StandardErrorEncoding = Encoding.UTF8,
        };
        LocalRuntime.Tune(start.Environment, memory);
        return new NodeProcess(node, new ChildNode(start, line => Print(node.Name, line)));
    }

    /// <summary>Waits until the node serves; false if it exits, keeps refusing, or times out.</summary>
    public async Task<bool> WaitUntilReadyAsync(TimeSpan limit)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = limit };
        using var timer = new PeriodicTimer(PollEvery);
        using var deadline = new CancellationTokenSource(limit);
        var refusals = 0;
        try
        {
            while (await timer.WaitForNextTickAsync(deadline.Token))
            {
                if (Ended.IsCompleted)
                {
                    await Console.Error.WriteLineAsync(
                        $"{Name} exited with code {await Ended} before it was ready");
                    return false;
                }

                var serves = await ServesAsync(http, deadline.Token);
                if (serves == true)
                    return true;
                if (serves == false && ++refusals == MaxRefusals)
                {
                    await Console.Error.WriteLineAsync($"{Name} is not ready; see its log above");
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
        if (await _child.TryStopAsync(limit))
            return;
        await Console.Error.WriteLineAsync($"{Name} did not stop within {limit.TotalSeconds} s and was killed");
        _child.Kill();
    }

    public void Dispose() => _child.Dispose();

    private static void Print(string name, string? line)
    {
        if (line is not null)
            Console.Error.WriteLine($"{name} | {line}");
    }

    /// <summary>A node that is being refilled serves, but is not ready for long, or until an operator acts.</summary>
    /// <returns>Null while the node cannot be reached.</returns>
    private async Task<bool?> ServesAsync(HttpClient http, CancellationToken deadline)
    {
        try
        {
            using var answer = await http.GetAsync($"{_node.PlainUrl}/health/ready", deadline);
            return answer.IsSuccessStatusCode || Readiness.IsFetching(await answer.Content.ReadAsStringAsync(deadline));
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }
}
