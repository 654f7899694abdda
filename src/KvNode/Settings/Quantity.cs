using System.Globalization;
using Akka.Configuration.Hocon;

namespace KvNode.Settings;

/// <summary>Parses switches, durations and sizes in all spellings that HOCON allows.</summary>
/// <remarks>An invalid value throws <see cref="FormatException"/>, <see cref="NotSupportedException"/> or
/// <see cref="OverflowException"/>.</remarks>
internal static class Quantity
{
    private const string Digits = "0123456789.";

    /// <summary>Spelled in the case that Akka requires.</summary>
    private static readonly string[] SizeUnits =
    [
        "b", "byte", "bytes", "kB", "kilobyte", "kilobytes", "MB", "megabyte", "megabytes", "GB", "gigabyte",
        "gigabytes", "TB", "terabyte", "terabytes", "k", "KiB", "kibibyte", "kibibytes", "m", "MiB", "mebibyte",
        "mebibytes", "g", "GiB", "gibibyte", "gibibytes", "t", "TiB", "tebibyte", "tebibytes",
    ];

    private static readonly (long Ticks, string Name)[] DurationUnits =
    [
        (TimeSpan.TicksPerDay, "d"), (TimeSpan.TicksPerHour, "h"), (TimeSpan.TicksPerMinute, "m"),
        (TimeSpan.TicksPerSecond, "s"), (TimeSpan.TicksPerMillisecond, "ms"),
    ];

    public static bool Switch(HoconValue value) => value.GetString().ToLowerInvariant() switch
    {
        "yes" => true,
        "no" => false,
        var word => Of(word).GetBoolean(),
    };

    /// <summary>Akka would take the comma in <c>0,1</c> for a thousands separator, and read 1.</summary>
    public static double Fraction(HoconValue value) =>
        double.Parse(value.GetString(), NumberStyles.Float, CultureInfo.InvariantCulture);

    /// <summary>Rewrites the unit <c>us</c>, which Akka recognizes but rejects.</summary>
    public static TimeSpan Duration(HoconValue value)
    {
        var text = value.GetString().ToLowerInvariant();
        if (text.Contains(','))
            throw new FormatException("a comma in a number");
        var known = text.EndsWith("us", StringComparison.Ordinal) ? $"{text[..^2]}micros" : text;
        return Of(known).GetTimeSpan(allowInfinite: false);
    }

    /// <summary>In bytes. Accepts fractions, which Akka does not.</summary>
    public static long Size(HoconValue value)
    {
        var text = value.GetString();
        var end = text.AsSpan().LastIndexOfAny(Digits) + 1;
        var number = decimal.Parse(text.AsSpan(0, end), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture);
        var unit = text[end..].Trim();
        unit = Array.Find(SizeUnits, known => known.Equals(unit, StringComparison.OrdinalIgnoreCase)) ?? unit;
        return (long)(number * Of($"1{unit}").GetByteSize()!.Value);
    }

    /// <summary>A duration in the largest unit that gives a whole number, as <c>90s</c>.</summary>
    public static string Text(TimeSpan duration)
    {
        var (ticks, unit) = Array.Find(DurationUnits, unit => duration.Ticks % unit.Ticks == 0);
        return unit is null ? $"{duration.Ticks * TimeSpan.NanosecondsPerTick}ns" : $"{duration.Ticks / ticks}{unit}";
    }

    private static HoconValue Of(string text) => new([new HoconLiteral { Value = text }]);
}
