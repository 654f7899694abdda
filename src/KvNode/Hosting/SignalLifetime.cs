using KvPlatform;
using Microsoft.Extensions.Hosting;

namespace KvNode.Hosting;

/// <summary>
/// Stops the host on a <see cref="StopSignal"/>. The console lifetime of .NET does not say which signal arrived, and
/// ignores the end of standard input, which stops a local cluster's nodes with their parent.
/// </summary>
internal sealed class SignalLifetime(StopSignal signal, IHostApplicationLifetime application) : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        _ = signal.Given.ContinueWith(_ => application.StopApplication(), TaskScheduler.Default);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
