using Akka.Event;
using AkkaLevel = Akka.Event.LogLevel;
using LogLevel = Microsoft.Extensions.Logging.LogLevel;

namespace Akka.Kv.Coordination;

/// <summary>Passes on to the actor system's log what the client says: failed nodes, and why a lease is lost.</summary>
internal sealed class AkkaLogger(ILoggingAdapter log) : ILoggerFactory, ILogger
{
    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider) =>
        throw new NotSupportedException("The actor system's loggers are set in akka.loggers.");

    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None && log.IsEnabled(LevelOf(logLevel));

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) =>
        log.Log(LevelOf(logLevel), exception, "{0}", formatter(state, exception));

    /// <summary>The log belongs to the actor system.</summary>
    public void Dispose()
    {
    }

    private static AkkaLevel LevelOf(LogLevel level) => level switch
    {
        <= LogLevel.Debug => AkkaLevel.DebugLevel,
        LogLevel.Information => AkkaLevel.InfoLevel,
        LogLevel.Warning => AkkaLevel.WarningLevel,
        _ => AkkaLevel.ErrorLevel,
    };
}
