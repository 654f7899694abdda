using Microsoft.Extensions.Logging.Abstractions;

namespace KvHttp.Logging;

/// <summary>
/// Connects only Kestrel to the node's log. The ASP.NET Core layers above it would inspect every request and log
/// several lines for each.
/// </summary>
/// <param name="hidesInput">
/// Keeps Kestrel at the level of warnings. Below it, Kestrel quotes a malformed header, which may hold an API key, in
/// the log and in the error that becomes the problem document.
/// </param>
internal sealed class HostLoggers(ILoggerFactory node, bool hidesInput) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) =>
        !categoryName.StartsWith("Microsoft.AspNetCore.Server.Kestrel", StringComparison.Ordinal) ? NullLogger.Instance
        : hidesInput ? new WarningsOnly(node.CreateLogger(categoryName))
        : node.CreateLogger(categoryName);

    public void AddProvider(ILoggerProvider provider) => node.AddProvider(provider);

    public void Dispose()
    {
        // The node owns the wrapped factory.
    }

    private sealed class WarningsOnly(ILogger inner) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning && inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
                inner.Log(logLevel, eventId, state, exception, formatter);
        }
    }
}
