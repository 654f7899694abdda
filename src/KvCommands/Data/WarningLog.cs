using Microsoft.Extensions.Logging;

namespace KvCommands.Data;

/// <summary>Prints the client's warnings, so that a watch without a ring does not pass for a quiet one.</summary>
internal sealed class WarningLog : ILoggerFactory, ILogger
{
    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (IsEnabled(logLevel))
            DataCommand.Report(formatter(state, exception));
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
