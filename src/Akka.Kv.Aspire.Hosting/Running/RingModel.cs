using Aspire.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>
/// Describes a ring and its nodes to Aspire. They are custom resources, not executables, since only as children of the
/// AppHost do the nodes end with their input, and have their log lines sorted by level.
/// </summary>
internal static class RingModel
{
    public static IResourceBuilder<AkkaKvResource> Add(IDistributedApplicationBuilder builder, string name, int count)
    {
        var nodes = Enumerable.Range(0, count).Select(index => new NodeResource(name, index, Ports.Take())).ToList();
        var urls = string.Join(',', nodes.Select(node => node.Url));
        var resource = new AkkaKvResource(name, ReferenceExpression.Create($"{urls}"));
        var run = new RingRun(resource, nodes);
        var ring = Describe(
            builder.AddResource(resource), "Akka.Kv", nodes[0].Url,
            token => RingHealth.OfRingAsync([.. nodes.Where(run.IsRunning)], count, token));
        ring.OnInitializeResource((_, begun, token) => run.BeginAsync(begun, token));
        builder.Services.AddSingleton<IHostedService>(_ => new RingLifetime(run));
        Telemetry.AskForHttpEndpoint(builder.Configuration);
        foreach (var node in nodes)
        {
            var child = Describe(
                builder.AddResource(node), "Akka.Kv node", node.Url, token => RingHealth.OfNodeAsync(node, token));
            AddCommands(child.WithParentRelationship(resource), run);
        }

        return ring;
    }

    private static IResourceBuilder<T> Describe<T>(
        IResourceBuilder<T> resource, string type, string url, Func<CancellationToken, Task<HealthCheckResult>> check)
        where T : IResource
    {
        var key = $"{resource.Resource.Name}_ready";
        resource.ApplicationBuilder.Services.AddHealthChecks().AddAsyncCheck(key, check);
        return resource
            .WithInitialState(new() { ResourceType = type, State = KnownResourceStates.Starting, Properties = [] })
            .WithAnnotation(new ResourceUrlAnnotation { Url = $"{url}/", DisplayText = "Web page" })
            .WithHealthCheck(key);
    }

    private static void AddCommands(IResourceBuilder<NodeResource> node, RingRun run)
    {
        AddCommand(KnownResourceCommands.StartCommand, "Start", "Play", whileRunning: false, run.StartAsync);
        AddCommand(KnownResourceCommands.StopCommand, "Stop", "Stop", whileRunning: true, run.StopAsync);

        void AddCommand(string name, string title, string icon, bool whileRunning, Func<NodeResource, Task> act)
        {
            var options = new CommandOptions
            {
                IconName = icon,
                IconVariant = IconVariant.Filled,
                IsHighlighted = true,
                UpdateState = _ => run.HasBegun && run.IsRunning(node.Resource) == whileRunning
                    ? ResourceCommandState.Enabled
                    : ResourceCommandState.Hidden,
            };
            node.WithCommand(name, title, _ => ExecuteAsync(act, node.Resource), options);
        }
    }

    /// <summary>Aspire reports an exception as the command's failure.</summary>
    private static async Task<ExecuteCommandResult> ExecuteAsync(Func<NodeResource, Task> act, NodeResource node)
    {
        await act(node).ConfigureAwait(false);
        return CommandResults.Success();
    }

    /// <summary>Ends a ring after the applications, which may still write while they stop.</summary>
    private sealed class RingLifetime(RingRun run) : IHostedLifecycleService, IAsyncDisposable, IDisposable
    {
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
}
