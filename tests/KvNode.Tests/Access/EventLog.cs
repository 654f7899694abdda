using Microsoft.Extensions.Logging;

namespace KvNode.Tests.Access;

internal sealed class EventLog : ILogger
{
    public List<int> Ids { get; } = [];

    public string Text { get; private set; } = "";

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        Ids.Add(eventId.Id);
        Text += formatter(state, exception) + "\n";
    }
}
