using Microsoft.Extensions.Logging;

namespace KvNode.Logging;

/// <summary>
/// Passes the logger factory to <see cref="HostLogger"/>, which Akka creates by class name, without arguments.
/// </summary>
public sealed class LogTarget : IExtension, INoSerializationVerificationNeeded
{
    private volatile ILoggerFactory? _loggers;

    /// <summary>Null until it is known.</summary>
    public ILoggerFactory? Loggers => _loggers;

    public static LogTarget Of(ActorSystem system) => system.WithExtension<LogTarget, Provider>();

    /// <summary>Stores the factory for loggers that start later, and publishes it to running ones.</summary>
    public static void Set(ActorSystem system, ILoggerFactory loggers)
    {
        var target = Of(system);
        target._loggers = loggers;
        system.EventStream.Publish(target);
    }

    public sealed class Provider : ExtensionIdProvider<LogTarget>
    {
        public override LogTarget CreateExtension(ExtendedActorSystem system) => new();
    }
}
