using KvNode.Lifecycle;
using KvPlatform;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace KvNode.Hosting;

/// <summary>Runs a <see cref="NodeHost"/> as long as the application runs, and ends the application with it.</summary>
/// <remarks>
/// The node's parts are not separate hosted services: they do not stop in reverse start order
/// (<see cref="StopPhase"/>), and the host's continuations run on the thread pool, outside the simulation's control.
/// </remarks>
internal sealed class NodeService(
    NodeSettings settings, CurrentAccess access, StopSignal signal, IHostApplicationLifetime application,
    TimeProvider time, ILoggerFactory loggers, ILogger log) : IHostedService
{
    private NodeHost? _node;

    /// <summary>The node has ended without a signal.</summary>
    public bool HasFailed { get; private set; }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var onMachine = settings with { Clock = settings.Clock with { SteadyClock = BootClock.Find() } };
        _node = await NodeHost.StartWithAsync(onMachine, access.Load(), loggers, time).WaitAsync(cancellationToken);
        NodeLog.Ready(log, string.Join(", ", _node.Urls));
        WatchAsync(_node).EndProcessOnFailure();
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (_node is null)
            return;
        HasFailed = !signal.WasGiven;
        if (HasFailed)
            NodeLog.EndedByItself(log);
        else
            NodeLog.Stopping(log, await signal.Given);
        await _node.StopAsync();
        if (!HasFailed)
            NodeLog.Stopped(log);
    }

    private async Task WatchAsync(NodeHost node)
    {
        await node.WhenEnded;
        try
        {
            if (node.WantsRestart && !signal.WasGiven)
            {
                await node.StopAsync();
                await StartAsync(CancellationToken.None);
                return;
            }
        }
        catch (Exception e)
        {
            NodeLog.Failed(log, StartFault.IsExpected(e) ? null : e, StartFault.CauseOf(e).Message);
        }

        application.StopApplication();
    }
}
