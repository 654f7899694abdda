using Microsoft.Extensions.Hosting;

namespace KvHttp;

/// <summary>
/// Leaves starting and stopping the listener to the node. The default lifetime would stop it at the first signal.
/// </summary>
internal sealed class NodeLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
