using Microsoft.Extensions.Logging;

namespace KvCommands.Data;

/// <summary>Prints the client's warnings, so that a watch without a ring does not pass for a quiet one.</summary>
internal sealed class WarningLog(Action<string> report) : ILoggerFactory, ILogger
{
    private const int NodeAvoided = 4001;

    /// <summary>
    /// Leaves out the failures of single attempts, which the client repeats. Those of a lease have little time, so they
    /// time out even on a healthy ring. A call that fails altogether names its own cause.
    /// </summary>
    public bool HidesRetries { get; init; }

    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (IsEnabled(logLevel) && !(HidesRetries && eventId.Id == NodeAvoided))
            report(formatter(state, exception));
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void AddProvider(ILoggerProvider provider) =>
        throw new NotSupportedException("This log writes only to standard error.");

    public void Dispose()
    {
        // It holds nothing.
    }
}
