using Akka.Hosting;

namespace Akka.Kv.Coordination;

/// <summary>Adds the lease to an actor system of Akka.Hosting.</summary>
public static class AkkaKvLeaseHostingExtensions
{
    /// <summary>Adds the lease's settings. Naming it as a <c>LeaseImplementation</c> alone does not.</summary>
    public static AkkaConfigurationBuilder WithKvLease(this AkkaConfigurationBuilder builder, AkkaKvLeaseOption option)
    {
        ArgumentNullException.ThrowIfNull(option);
        option.Apply(builder);
        return builder;
    }

    /// <inheritdoc cref="WithKvLease(AkkaConfigurationBuilder, AkkaKvLeaseOption)"/>
    public static AkkaConfigurationBuilder WithKvLease(
        this AkkaConfigurationBuilder builder, Action<AkkaKvLeaseOption> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        var option = new AkkaKvLeaseOption();
        configure(option);
        return builder.WithKvLease(option);
    }
}
