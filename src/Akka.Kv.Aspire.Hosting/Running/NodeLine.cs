using Microsoft.Extensions.Logging;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>Finds the level of a line, since a node writes its whole log to standard error.</summary>
internal static class NodeLine
{
    /// <param name="previous">The level of the line before, which the further lines of an entry share.</param>
    /// <returns>The text lacks the time, which the dashboard adds.</returns>
    public static (LogLevel Level, string Text) Read(string line, LogLevel previous)
    {
        if (line.Split(' ', 3) is [[>= '0' and <= '9', .., 'Z'] time, var word, _] && LevelOf(word) is { } level)
            return (level, line[(time.Length + 1)..]);
        return (line.StartsWith("Unhandled exception", StringComparison.Ordinal) ? LogLevel.Error : previous, line);
    }

    private static LogLevel? LevelOf(string word) => word switch
    {
        "debug" => LogLevel.Debug,
        "info" => LogLevel.Information,
        "warning" => LogLevel.Warning,
        "error" => LogLevel.Error,
        _ => null,
    };
}
