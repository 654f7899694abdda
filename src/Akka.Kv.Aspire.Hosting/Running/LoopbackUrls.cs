using Aspire.Hosting;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>The URLs of a ring's nodes. A container is refused them, since its loopback address is its own.</summary>
internal sealed class LoopbackUrls(string ring, IEnumerable<NodeResource> nodes)
    : IValueProvider, IManifestExpressionProvider
{
    public string ValueExpression { get; } = string.Join(',', nodes.Select(node => node.Url));

    public ValueTask<string?> GetValueAsync(CancellationToken cancellationToken = default) => new(ValueExpression);

    /// <remarks>Aspire writes the exception to the container's log, and does not start the container.</remarks>
    public ValueTask<string?> GetValueAsync(ValueProviderContext context, CancellationToken cancellationToken = default)
    {
        if (IsOnHost(context))
            return GetValueAsync(cancellationToken);
        throw new DistributedApplicationException(
            $"A container cannot reach the ring '{ring}', whose nodes listen only on this machine's "
            + $"{NodeSettings.Loopback}. Run the application as a project or an executable, or give it a ring that it "
            + "can reach with AddConnectionString.");
    }

    private static bool IsOnHost(ValueProviderContext context) => context.Network is { } network
        ? network == KnownNetworkIdentifiers.LocalhostNetwork
        : context.Caller?.IsContainer() is not true;
}
