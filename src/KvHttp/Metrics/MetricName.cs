using System.Text.RegularExpressions;

namespace KvHttp.Metrics;

/// <summary>
/// Maps OpenTelemetry names to Prometheus names, following the OpenTelemetry specification: underscores, the unit as a
/// suffix, then <c>_total</c> for a counter.
/// </summary>
internal static partial class MetricName
{
    /// <param name="unit">A UCUM unit such as <c>s</c> or <c>By</c>, or <c>{request}</c> for a plain count.</param>
    public static string Of(string instrument, string? unit, bool isCounter)
    {
        var name = WithSuffix(Label(instrument), WordOf(unit, isCounter));
        return isCounter ? WithSuffix(name, "total") : name;
    }

    public static string Label(string tag) => Unfit().Replace(tag, "_");

    private static string WithSuffix(string name, string suffix) =>
        suffix == "" || name.EndsWith("_" + suffix, StringComparison.Ordinal) ? name : $"{name}_{suffix}";

    private static string WordOf(string? unit, bool isCounter) => unit switch
    {
        "s" => "seconds",
        "ms" => "milliseconds",
        "By" => "bytes",
        "%" => "percent",
        "1" when !isCounter => "ratio",
        _ => "",
    };

    [GeneratedRegex("[^a-zA-Z0-9_]+")]
    private static partial Regex Unfit();
}
