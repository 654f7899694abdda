using Aspire.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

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
        var urls = new LoopbackUrls(name, nodes);
        var resource = new AkkaKvResource(name, ReferenceExpression.Create($"{urls}")) { IsLocal = true };
        var run = new RingRun(resource, nodes);
        var ring = Describe(
            builder.AddResource(resource), "Akka.Kv", nodes[0].Url,
            token => RingHealth.OfRingAsync([.. nodes.Where(run.IsRunning)], count, token));
        ring.OnInitializeResource((_, begun, token) => run.BeginAsync(begun, token));
        RingCommands.Add(ring, nodes, run);
        RingLifetime.Add(builder, run);
        Telemetry.AskForHttpEndpoint(builder.Configuration);
        foreach (var node in nodes)
        {
            var child = Describe(
                builder.AddResource(node), "Akka.Kv node", node.Url, token => RingHealth.OfNodeAsync(node, token));
            RingCommands.Add(child.WithParentRelationship(resource), [node], run);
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
}
