using System.Globalization;

namespace KvPlatform.Text;

/// <summary>Numbers with their unit, for people.</summary>
internal static class Display
{
    private const int Step = 1024;

    private static readonly string[] Units = ["B", "KiB", "MiB", "GiB", "TiB"];

    public static string Bytes(long bytes)
    {
        var (value, unit) = ((double)bytes, 0);
        while (value >= Step && unit < Units.Length - 1)
            (value, unit) = (value / Step, unit + 1);
        return string.Create(CultureInfo.InvariantCulture, $"{Math.Round(value, unit == 0 ? 0 : 1)} {Units[unit]}");
    }

    public static string Partitions(int count) => count == 1 ? "1 partition" : $"{count} partitions";

    public static string Share(long part, long whole) =>
        string.Create(CultureInfo.InvariantCulture, $"{100.0 * part / whole:0.#} %");

    public static string Duration(TimeSpan time) => time switch
    {
        { TotalSeconds: < 1 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalMilliseconds:0.#} ms"),
        { TotalMinutes: < 2 } => $"{(long)time.TotalSeconds} s",
        { TotalHours: < 2 } => $"{(long)time.TotalMinutes} min",
        _ => $"{(long)time.TotalHours} h",
    };

    /// <summary>As <c>Since 2026-03-01T12:00:00Z (5 min)</c>. Both are milliseconds since the Unix epoch.</summary>
    public static string Since(long began, long now) =>
        $"Since {DateTimeOffset.FromUnixTimeMilliseconds(began).ToString("s", CultureInfo.InvariantCulture)}Z "
        + $"({(now - began < 1000 ? "just now" : Duration(TimeSpan.FromMilliseconds(now - began)))})";

    /// <param name="milliseconds">Since the Unix epoch; null is written as a dash.</param>
    public static string Moment(long? milliseconds) => milliseconds is { } some
        ? DateTimeOffset.FromUnixTimeMilliseconds(some).ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", null)
        : "-";
}
