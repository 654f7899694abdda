using System.Collections;
using Akka.Event;
using Microsoft.Extensions.Logging;
using LogLevel = Microsoft.Extensions.Logging.LogLevel;

namespace KvNode.Logging;

/// <summary>An actor's log event, both as named fields for structured logs and as text.</summary>
/// <param name="id">0 for Akka's own events.</param>
internal sealed class LoggedMessage(LogEvent logged, EventId id) : IReadOnlyList<KeyValuePair<string, object?>>
{
    /// <summary>The field in which Microsoft.Extensions.Logging expects the message template.</summary>
    private const string Format = "{OriginalFormat}";

    private readonly KeyValuePair<string, object?>[] _fields = [.. FieldsOf(logged, id)];

    public int Count => _fields.Length;

    public KeyValuePair<string, object?> this[int index] => _fields[index];

    public static LogLevel LevelOf(LogEvent logged) => logged.LogLevel() switch
    {
        Akka.Event.LogLevel.DebugLevel => LogLevel.Debug,
        Akka.Event.LogLevel.InfoLevel => LogLevel.Information,
        Akka.Event.LogLevel.WarningLevel => LogLevel.Warning,
        _ => LogLevel.Error,
    };

    public static void Write(ILogger logger, LogLevel level, LogEvent logged)
    {
        if (!logger.IsEnabled(level))
            return;
        var id = LogEvents.IdOf(logged);
        logger.Log(level, id, new LoggedMessage(logged, id), logged.Cause, static (state, _) => state.ToString());
    }

    public IEnumerator<KeyValuePair<string, object?>> GetEnumerator() => _fields.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public override string ToString() => logged.Message switch
    {
        // Only an event without an id needs its actor's path to be identified.
        _ when id.Id == 0 => $"{logged.Message} [{logged.LogSource}]",
        // Akka.NET would print a null argument as the word "null".
        LogMessage message => SemanticLogMessageFormatter.Instance.Format(
            message.Format, message.Parameters().Select(value => value ?? "")),
        var text => $"{text}",
    };

    private static IEnumerable<KeyValuePair<string, object?>> FieldsOf(LogEvent logged, EventId id)
    {
        if (logged.Message is LogMessage message)
        {
            // Akka's own templates only number their arguments.
            var names = id.Id == 0 ? [] : message.PropertyNames;
            var arguments = names.Zip(message.Parameters(), KeyValuePair.Create<string, object?>);
            foreach (var argument in arguments.DistinctBy(pair => pair.Key))
                yield return argument;
            yield return new(Format, message.Format);
        }

        yield return new("source", logged.LogSource);
    }
}
