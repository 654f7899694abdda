using System.Globalization;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace KvNode.Logging;

/// <summary>Formats events on the caller's thread. The logger factory has already filtered them by level.</summary>
internal sealed partial class LineLogger(string category, ConsoleFormatter format, Action<string> write) : ILogger
{
    /// <summary>In characters. A thread keeps no larger buffer.</summary>
    private const int MaxKept = 4096;

    private static readonly ThreadLocal<StringWriter?> Spare = new();

    /// <summary>The line that tells of dropped lines. It is written at every level of the log.</summary>
    public static string Notice(ConsoleFormatter format, string category, long count)
    {
        var notice = "";
        LinesDropped(new LineLogger(typeof(LineQueue).FullName!, format, line => notice = line), count, category);
        return notice;
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (!IsEnabled(logLevel))
            return;
        // Taken away while in use, since formatting an argument may throw or log.
        var writer = Spare.Value ?? new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        Spare.Value = null;
        format.Write(new LogEntry<TState>(logLevel, category, eventId, state, exception, formatter), null, writer);
        write(writer.ToString());
        if (writer.GetStringBuilder().Clear().Capacity <= MaxKept)
            Spare.Value = writer;
    }

    [LoggerMessage(13, LogLevel.Warning,
        "Dropped {Count} log line(s) of {DroppedCategory}, since the log was not read in time or could not be written. "
        + "Check the program or the file that receives it")]
    private static partial void LinesDropped(ILogger log, long count, string droppedCategory);
}
