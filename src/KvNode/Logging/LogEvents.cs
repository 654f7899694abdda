using System.Collections.Frozen;
using System.Reflection;
using Akka.Event;
using Microsoft.Extensions.Logging;

namespace KvNode.Logging;

/// <summary>Looks up a log event by its template.</summary>
internal static class LogEvents
{
    private static readonly FrozenDictionary<string, (EventId Id, IReadOnlyList<string> Names)> ByText =
        typeof(LogEvents).Assembly.GetCustomAttributes<LogsEventsAttribute>()
            .SelectMany(events => events.Texts.GetFields())
            .Select(field => (Field: field, Event: field.GetCustomAttribute<LogEventAttribute>()!))
            .ToFrozenDictionary(
                text => (string)text.Field.GetRawConstantValue()!,
                text => (new EventId(text.Event.Id, text.Field.Name), text.Event.Names));

    /// <summary>An unregistered template, such as Akka's own, gets id 0 and no field names.</summary>
    public static (EventId Id, IReadOnlyList<string> Names) Of(LogEvent logged)
    {
        var text = logged.Message as string ?? (logged.Message as LogMessage)?.Format ?? "";
        return ByText.TryGetValue(text, out var found) ? found : (default, []);
    }
}
