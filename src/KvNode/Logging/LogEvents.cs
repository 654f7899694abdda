using System.Collections.Frozen;
using System.Reflection;
using Akka.Event;
using Microsoft.Extensions.Logging;

namespace KvNode.Logging;

/// <summary>Finds the event that a logged text stands for.</summary>
internal static class LogEvents
{
    private static readonly FrozenDictionary<string, (EventId Id, IReadOnlyList<string> Names)> ByText =
        typeof(LogEvents).Assembly.GetCustomAttributes<LogsEventsAttribute>()
            .SelectMany(events => events.Texts.GetFields())
            .Select(field => (Field: field, Event: field.GetCustomAttribute<LogEventAttribute>()!))
            .ToFrozenDictionary(
                text => (string)text.Field.GetRawConstantValue()!,
                text => (new EventId(text.Event.Id, text.Field.Name), text.Event.Names));

    /// <summary>Texts that are none of the store's have the id 0, and no names for what fills their holes.</summary>
    public static (EventId Id, IReadOnlyList<string> Names) Of(LogEvent logged)
    {
        var text = logged.Message as string ?? (logged.Message as LogMessage)?.Format ?? "";
        return ByText.TryGetValue(text, out var found) ? found : (default, []);
    }
}
