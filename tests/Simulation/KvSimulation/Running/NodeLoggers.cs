using Microsoft.Extensions.Logging;
using Simulator;

namespace KvSimulation.Running;

/// <summary>
/// Writes what a node logs, with the time of the world. The node does the same whether anybody reads it or not.
/// </summary>
/// <param name="log">Null: nobody does.</param>
internal sealed class NodeLoggers(SimulatedNode node, TextWriter? log) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) => new Logger(node, log, categoryName);

    public void AddProvider(ILoggerProvider provider) =>
        throw new NotSupportedException("a simulated node's log has one reader");

    public void Dispose()
    {
    }

    private sealed class Logger(SimulatedNode node, TextWriter? log, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => log is not null;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            var at = node.World.Now.TotalMilliseconds;
            log?.WriteLine($"{at,12:F3} {node.Name} {logLevel} {category}: {formatter(state, exception)} {exception}");
        }
    }
}
