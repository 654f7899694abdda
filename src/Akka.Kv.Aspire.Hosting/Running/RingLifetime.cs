using Aspire.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>Ends a ring after the applications, which may still write while they stop.</summary>
internal sealed class RingLifetime(RingRun run) : IHostedLifecycleService, IAsyncDisposable, IDisposable
{
    /// <summary>Without this, Aspire's own stop only asks the applications to end, and returns at once.</summary>
    private const string WaitsForApplications = "DcpPublisher:WaitForResourceCleanup";

    public static void Add(IDistributedApplicationBuilder builder, RingRun run)
    {
        builder.Configuration[WaitsForApplications] ??= bool.TrueString;
        builder.Services.AddSingleton<IHostedService>(_ => new RingLifetime(run));
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => run.DisposeAsync().AsTask();

    /// <summary>A host whose start has failed is disposed of without a stop.</summary>
    public ValueTask DisposeAsync() => run.DisposeAsync();

    public void Dispose() => run.DisposeAsync().AsTask().GetAwaiter().GetResult();
}
