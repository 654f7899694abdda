using System.Collections.Frozen;
using System.Reflection;
using Akka.Event;
using Microsoft.Extensions.Logging;

namespace KvNode.Logging;

/// <summary>Looks up a log event by its template.</summary>
internal static class LogEvents
{
    private static readonly FrozenDictionary<string, EventId> ByText =
        typeof(LogEvents).Assembly.GetCustomAttributes<LogsEventsAttribute>()
            .SelectMany(events => events.Texts.GetFields())
            .ToFrozenDictionary(
                text => (string)text.GetRawConstantValue()!,
                text => new EventId(text.GetCustomAttribute<LogEventAttribute>()!.Id, text.Name));

    /// <summary>An unregistered template, such as Akka's own, gets id 0.</summary>
    public static EventId IdOf(LogEvent logged) =>
        ByText.GetValueOrDefault(logged.Message as string ?? (logged.Message as LogMessage)?.Format ?? "");
}
