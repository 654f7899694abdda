using Microsoft.Extensions.Hosting;

namespace KvNode.Hosting;

/// <summary>
/// Stops the host at a <see cref="StopSignal"/>. The console lifetime of .NET does not tell which signal came, and does
/// not stop at the end of the standard input, by which a local cluster's nodes end with their parent.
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
