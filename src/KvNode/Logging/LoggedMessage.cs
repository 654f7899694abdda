using System.Collections;
using Akka.Event;
using Microsoft.Extensions.Logging;

namespace KvNode.Logging;

/// <summary>An actor's log event, both as named fields for structured logs and as text.</summary>
/// <param name="id">0 for Akka's own events.</param>
/// <param name="names">The names of the event's arguments.</param>
internal sealed class LoggedMessage(LogEvent logged, EventId id, IReadOnlyList<string> names)
    : IReadOnlyList<KeyValuePair<string, object?>>
{
    /// <summary>The field in which Microsoft.Extensions.Logging expects the message template.</summary>
    private const string Format = "{OriginalFormat}";

    private readonly KeyValuePair<string, object?>[] _fields = [.. FieldsOf(logged, names)];

    public int Count => _fields.Length;

    public KeyValuePair<string, object?> this[int index] => _fields[index];

    public IEnumerator<KeyValuePair<string, object?>> GetEnumerator() => _fields.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Only an event without an id needs its actor's path to be identified.</summary>
    public override string ToString() => id.Id == 0 ? $"{logged.Message} [{logged.LogSource}]" : $"{logged.Message}";

    private static IEnumerable<KeyValuePair<string, object?>> FieldsOf(LogEvent logged, IReadOnlyList<string> names)
    {
        if (logged.Message is LogMessage message)
        {
            foreach (var (name, value) in names.Zip(message.Parameters()))
                yield return new(name, value);
            yield return new(Format, message.Format);
        }

        yield return new("source", logged.LogSource);
    }
}
