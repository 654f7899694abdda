using Microsoft.Extensions.Logging;

namespace KvTesting.Errors;

/// <summary>Passes the errors of a node in this process to the <see cref="NodeErrors"/> of whoever made it.</summary>
internal sealed class ErrorLogger : ILoggerProvider, ILogger
{
    private readonly NodeErrors? _errors = NodeErrors.Current;

    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Error;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (IsEnabled(logLevel))
            _errors?.Add(eventId.Id, $"error [{eventId.Id}]: {formatter(state, exception)}\n{exception}".TrimEnd());
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Dispose()
    {
        // A node may log until its test has ended.
    }
}
