using Akka.Kv.Aspire.Hosting;

namespace Aspire.Hosting;

/// <summary>Adds Akka.Kv to an AppHost.</summary>
public static class AkkaKvBuilderExtensions
{
    /// <summary>Adds a ring whose nodes are child processes of the AppHost, on the loopback address.</summary>
    /// <remarks>
    /// Its data is temporary, unless you call <see cref="WithDataFolder"/>. Publishing deploys no ring: it asks for the
    /// connection string of yours, as the secret parameter <c>NAME-connection-string</c>.
    /// </remarks>
    /// <param name="builder">The AppHost's builder.</param>
    /// <param name="name">The name of the resource, and of its connection string.</param>
    /// <param name="nodes">With three or more, the ring serves while one is stopped.</param>
    /// <returns>The ring, for <c>WithReference</c> and <c>WaitFor</c>.</returns>
    public static IResourceBuilder<AkkaKvResource> AddAkkaKv(
        this IDistributedApplicationBuilder builder, [ResourceName] string name, int nodes = 1)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 1);
        if (builder.ExecutionContext.IsRunMode)
            return RingModel.Add(builder, name, nodes);
        var parameter = builder.AddParameter($"{name}-connection-string", secret: true).Resource;
        return builder.AddResource(new AkkaKvResource(name, ReferenceExpression.Create($"{parameter}")));
    }

    /// <summary>Keeps the ring's data from run to run. The number of nodes must then stay the same.</summary>
    /// <param name="builder">The ring.</param>
    /// <param name="path">A folder for this ring alone. A relative path begins at the AppHost's project.</param>
    /// <returns>The ring.</returns>
    public static IResourceBuilder<AkkaKvResource> WithDataFolder(
        this IResourceBuilder<AkkaKvResource> builder, string path)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        builder.Resource.DataFolder = Path.GetFullPath(path, builder.ApplicationBuilder.AppHostDirectory);
        return builder;
    }

    /// <summary>Sets a configuration key on every node, as <c>akka-kv run --set</c> does.</summary>
    /// <returns>The ring.</returns>
    /// <exception cref="ArgumentException">The key is an address, a port, a folder or the log's format.</exception>
    public static IResourceBuilder<AkkaKvResource> WithSetting(
        this IResourceBuilder<AkkaKvResource> builder, string key, string value)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentException.ThrowIfNullOrWhiteSpace(key);
        ArgumentNullException.ThrowIfNull(value);
        if (NodeSettings.IsFixed(key))
            throw new ArgumentException($"The AppHost chooses {key} itself. Remove this setting.", nameof(key));
        builder.Resource.Settings[key] = value;
        return builder;
    }
}
