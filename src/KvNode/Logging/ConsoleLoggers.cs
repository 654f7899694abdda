using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace KvNode.Logging;

/// <summary>Makes the process's loggers: to stderr, as text or JSON.</summary>
internal static class ConsoleLoggers
{
    public static ILoggerFactory Create(LogSettings settings) =>
        LoggerFactory.Create(builder => builder.AddNodeConsole(settings));

    public static void AddNodeConsole(this ILoggingBuilder builder, LogSettings settings)
    {
        builder.SetMinimumLevel(settings.Level);
        // Below Warning, Kestrel logs every misbehaving client, which is not a problem of the node.
        builder.AddFilter("Microsoft", LogLevel.Warning);
        builder.AddConsole(options => options.LogToStandardErrorThreshold = LogLevel.Trace);
        if (settings.Json)
        {
            builder.AddJsonConsole(options =>
                (options.TimestampFormat, options.UseUtcTimestamp) = ("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", true));
        }
        else
        {
            builder.AddConsoleFormatter<TextFormatter, ConsoleFormatterOptions>();
            builder.Services.Configure<ConsoleLoggerOptions>(
                options => options.FormatterName = TextFormatter.FormatterName);
        }
    }
}
