using Akka.Kv.Extensions;
using Akka.Kv.Extensions.Configuration;

namespace Microsoft.Extensions.Configuration;

/// <summary>Adds a JSON document or the keys under a prefix as settings, and reloads them when they change.</summary>
/// <remarks>
/// With the prefix <c>config/</c>, the key <c>config/Shop/Title</c> is the setting <c>Shop:Title</c>. A prefix that
/// ends in neither <c>/</c> nor <c>:</c> gets a <c>/</c>, and is also a key: a JSON document there is loaded as
/// <c>appsettings.json</c> is, and the keys under it override it. Unless the source is optional, loading it throws
/// <see cref="KvConfigurationException"/> if the ring is unavailable or refuses, or if that document is broken.
/// </remarks>
public static class KvConfigurationBuilderExtensions
{
    /// <summary>Adds settings that are read through the caller's client, which must outlive them.</summary>
    public static IConfigurationBuilder AddKv(
        this IConfigurationBuilder builder, KvClient client, string prefix = "config/", bool optional = false) =>
        builder.AddKv(client, prefix, options => options.Optional = optional);

    /// <summary>Adds settings that are read through the caller's client, which must outlive them.</summary>
    public static IConfigurationBuilder AddKv(
        this IConfigurationBuilder builder, KvClient client, string prefix,
        Action<KvConfigurationOptions> configure) =>
        builder.AddKv((IKvClient)client, prefix, configure);

    /// <summary>Adds settings that are read through a substitute or decorator, which must outlive them.</summary>
    public static IConfigurationBuilder AddKv(
        this IConfigurationBuilder builder, IKvClient client, string prefix = "config/", bool optional = false) =>
        builder.AddKv(client, prefix, options => options.Optional = optional);

    /// <summary>Adds settings that are read through a substitute or decorator, which must outlive them.</summary>
    public static IConfigurationBuilder AddKv(
        this IConfigurationBuilder builder, IKvClient client, string prefix, Action<KvConfigurationOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(client);
        return Add(builder, () => client, ownsClient: false, prefix, configure);
    }

    /// <summary>Adds settings with a client of their own, which is disposed of with the configuration.</summary>
    /// <remarks>It follows a new ring, unless <see cref="KvClientOptions.FollowNewRing"/> was set to false.</remarks>
    public static IConfigurationBuilder AddKv(
        this IConfigurationBuilder builder, KvClientOptions client, string prefix = "config/", bool optional = false) =>
        builder.AddKv(client, prefix, options => options.Optional = optional);

    /// <summary>Adds settings with a client of their own, which is disposed of with the configuration.</summary>
    /// <remarks>It follows a new ring, unless <see cref="KvClientOptions.FollowNewRing"/> was set to false.</remarks>
    public static IConfigurationBuilder AddKv(
        this IConfigurationBuilder builder, KvClientOptions client, string prefix,
        Action<KvConfigurationOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(client);
        return Add(builder, () => new KvClient(client.FollowingByDefault()), ownsClient: true, prefix, configure);
    }

    private static IConfigurationBuilder Add(
        IConfigurationBuilder builder, Func<IKvClient> client, bool ownsClient, string prefix,
        Action<KvConfigurationOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(prefix);
        ArgumentNullException.ThrowIfNull(configure);
        return builder.Add(new KvConfigurationSource(client, ownsClient, prefix, OptionsOf(configure)));
    }

    private static KvConfigurationOptions OptionsOf(Action<KvConfigurationOptions> configure)
    {
        var options = new KvConfigurationOptions();
        configure(options);
        ArgumentNullException.ThrowIfNull(options.OnError);
        ArgumentNullException.ThrowIfNull(options.TimeProvider);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.RetryInterval, TimeSpan.FromMilliseconds(1));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.RetryInterval, TimeSpan.FromDays(1));
        return options;
    }
}
