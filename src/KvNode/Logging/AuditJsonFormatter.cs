using System.Globalization;
using KvMessages.Access;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace KvNode.Logging;

/// <summary>
/// Writes an <see cref="AuditRecord"/> in the shape of .NET's JSON log, with the record as its <c>State</c>. That
/// formatter would write the record twice, as escaped text.
/// </summary>
internal sealed class AuditJsonFormatter() : ConsoleFormatter("kv-audit-json")
{
    public override void Write<TState>(
        in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        var now = TimeProvider.System.GetUtcNow().UtcDateTime;
        textWriter.Write(string.Create(
            CultureInfo.InvariantCulture,
            $"{{\"Timestamp\":\"{now:s}.{now.Millisecond:d3}Z\",\"EventId\":{logEntry.EventId.Id},"
            + $"\"LogLevel\":\"{logEntry.LogLevel}\","));
        textWriter.Write($"\"Category\":\"{AuditRecord.Category}\",\"Message\":\"Audit record\",\"State\":");
        textWriter.Write(logEntry.Formatter(logEntry.State, logEntry.Exception));
        textWriter.WriteLine('}');
    }
}
