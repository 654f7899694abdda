using KvMessages.Access;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace KvNode.Logging;

/// <summary>Makes the process's loggers: to stderr, as text or JSON. Read <see cref="LineQueue"/> next.</summary>
internal static class ConsoleLoggers
{
    public static ILoggerFactory Create(LogSettings settings) =>
        LoggerFactory.Create(builder => builder.AddNodeConsole(settings));

    public static void AddNodeConsole(this ILoggingBuilder builder, LogSettings settings)
    {
        builder.SetMinimumLevel(settings.Level);
        // Below Warning, Kestrel logs every misbehaving client, which is not a problem of the node.
        builder.AddFilter("Microsoft", LogLevel.Warning);
        builder.AddFilter(AuditRecord.Category, LogLevel.Information);
        if (settings.Json)
        {
            builder.AddJsonConsole(options =>
                (options.TimestampFormat, options.UseUtcTimestamp) = ("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", true));
            // Only its formatter is wanted. Its provider either blocks, or reports drops in a line that is not JSON.
            builder.ClearProviders();
        }

        builder.Services.AddSingleton<ILoggerProvider>(services =>
        {
            var format = settings.Json
                ? services.GetServices<ConsoleFormatter>().First(one => one.Name == ConsoleFormatterNames.Json)
                : new TextFormatter();
            ProcessOutput.Format = format;
            return new Provider(ProcessOutput.Log, format, settings.Json ? new AuditJsonFormatter() : format);
        });
    }

    private sealed class Provider(LineQueue queue, ConsoleFormatter format, ConsoleFormatter auditFormat)
        : ILoggerProvider
    {
        public ILogger CreateLogger(string categoryName) => categoryName == AuditRecord.Category
            ? new LineLogger(categoryName, auditFormat, line => queue.Add(categoryName, line, isFrequent: true))
            : new LineLogger(categoryName, format, line => queue.Add(categoryName, line));

        public void Dispose()
        {
            // The queue belongs to the process, which may log until it ends.
        }
    }
}
