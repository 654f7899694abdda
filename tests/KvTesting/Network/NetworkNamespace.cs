using System.Net.Sockets;
using CliWrap;
using CliWrap.Buffered;
using KvTesting.Platform;

namespace KvTesting.Network;

/// <summary>A Linux network namespace: interfaces, ports and firewall rules that the machine does not see.</summary>
public sealed class NetworkNamespace : IAsyncDisposable
{
    private NetworkNamespace()
    {
    }

    public string Name { get; } = $"kv-test-{Guid.NewGuid():N}";

    public static async Task<NetworkNamespace> Create()
    {
        var made = new NetworkNamespace();
        await Run(["netns", "add", made.Name]);
        return made;
    }

    /// <param name="commands">Commands of <c>ip</c>, without its name.</param>
    public Task Configure(params string[] commands) => Run(["-n", Name, "-batch", "-"], string.Join('\n', commands));

    /// <summary>Replaces the nftables rules for incoming packets. A sender cannot tell a drop from a loss.</summary>
    public Task Filter(params IEnumerable<string> rules) => Run(
        ["netns", "exec", Name, "nft", "-f", "-"],
        $$"""
        add table ip faults
        flush table ip faults
        table ip faults {
          chain input {
            type filter hook input priority 0;
            {{string.Join('\n', rules)}}
          }
        }
        """);

    /// <summary>Connects an HTTP client from within the namespace.</summary>
    public async ValueTask<Stream> Connect(SocketsHttpConnectionContext context, CancellationToken end)
    {
        // A socket stays in the namespace of the thread that made it. That thread ends, and serves nobody else.
        var socket = await Task.Factory.StartNew(
            EnterAndOpen, end, TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
            TaskScheduler.Default);
        try
        {
            await socket.ConnectAsync(context.DnsEndPoint, end);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public async ValueTask DisposeAsync() => await Run(["netns", "delete", Name]);

    private static async Task Run(string[] arguments, string input = "") =>
        await ($"{input}\n" | Cli.Wrap("ip").WithArguments(arguments)).ExecuteBufferedAsync();

    private Socket EnterAndOpen()
    {
        using var own = ThreadNetwork.OpenCurrent();
        using var other = File.OpenHandle($"/run/netns/{Name}");
        ThreadNetwork.MoveTo(other);
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        // Completing the task may start a pool thread, which would inherit the namespace.
        ThreadNetwork.MoveTo(own);
        return socket;
    }
}
