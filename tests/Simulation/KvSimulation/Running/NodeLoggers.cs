using Microsoft.Extensions.Logging;

namespace KvSimulation.Running;

/// <summary>
/// Reads what a node logs, which includes the exceptions of its actors. An error that no fault explains is an
/// objection. The node does the same whether its log is kept or not.
/// </summary>
/// <param name="log">Gets every line, with the time of the world; null = none is kept.</param>
internal sealed class NodeLoggers(SimulatedNode node, ExpectedErrors expected, TextWriter? log) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) => new Logger(node, expected, log, categoryName);

    public void AddProvider(ILoggerProvider provider) =>
        throw new NotSupportedException("a simulated node's log has one reader");

    public void Dispose()
    {
    }

    private sealed class Logger(SimulatedNode node, ExpectedErrors expected, TextWriter? log, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => log is not null || logLevel >= LogLevel.Error;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (!IsEnabled(logLevel))
                return;
            var (at, text) = (node.World.Now.TotalMilliseconds, $"{formatter(state, exception)} {exception}");
            log?.WriteLine($"{at,12:F3} {node.Name} {logLevel} {category}: {text}");
            if (logLevel >= LogLevel.Error && expected.IsNews(eventId.Id, category, text))
                UnexpectedErrors.Add($"{node.Name} logged an error at {at:F3} ms: {category}[{eventId.Id}]: {text}");
        }
    }
}
