using System.Globalization;
using KvMessages.Access;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace KvNode.Logging;

/// <summary>
/// A log for people: <c>time level category[event]: message</c>, and the lines of an exception below.
/// </summary>
internal sealed class TextFormatter() : ConsoleFormatter(FormatterName)
{
    public const string FormatterName = "kv-text";

    public override void Write<TState>(
        in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        // A log entry carries no timestamp, so the time is read here.
        var now = TimeProvider.System.GetUtcNow();
        textWriter.Write(now.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture));
        textWriter.Write(WordOf(logEntry.LogLevel));
        textWriter.Write(ShortName(logEntry.Category));
        if (logEntry.EventId.Id != 0)
            textWriter.Write(string.Create(CultureInfo.InvariantCulture, $"[{logEntry.EventId.Id}]"));
        textWriter.Write(": ");
        var message = logEntry.Formatter(logEntry.State, logEntry.Exception);
        textWriter.WriteLine(logEntry.Category == AuditRecord.Category ? message : WithoutRecords(message));
        if (logEntry.Exception is { } exception)
            textWriter.WriteLine(WithoutRecords(exception.ToString()));
    }

    /// <summary>Other events may quote a client's text, which must not pass for an audit record.</summary>
    private static string WithoutRecords(string? text) =>
        text?.Replace(AuditRecord.Opening, "{ \"time\":", StringComparison.Ordinal) ?? "";

    /// <summary>Padded to equal width, so that the lines align.</summary>
    private static string WordOf(LogLevel level) => level switch
    {
        LogLevel.Trace or LogLevel.Debug => " debug   ",
        LogLevel.Information => " info    ",
        LogLevel.Warning => " warning ",
        _ => " error   ",
    };

    /// <summary>The class without its namespace.</summary>
    private static ReadOnlySpan<char> ShortName(string category) => category.AsSpan(category.LastIndexOf('.') + 1);
}
