namespace KvHttp.Requests;

/// <summary>
/// Tells a client of a slip. A route warns before it changes or sends anything, and answers with the problem that it
/// gets back. A write gets one unless its client has asked for lenient handling, and a read only if it has asked for
/// strict handling.
/// </summary>
internal static class Warnings
{
    public const string Header = "Kv-Warning";

    /// <summary>Keeps a response's headers within the 4 KiB that proxies commonly allow.</summary>
    public const int MaxParameters = 5;

    private const int LongestLoggedName = 20;

    /// <summary>Warns of the parameters that a query's parser has left over.</summary>
    /// <returns>Null, or why the request is refused.</returns>
    public static ProblemDocument? Warn(this HttpContext context, IgnoredParameters? ignored, bool isWrite = false) =>
        ignored is null ? null : WarnOfEach(context, ignored, isWrite);

    /// <summary>Warns of any other slip. Call it once, however many operations have the slip.</summary>
    /// <param name="slip">The strict refusal. Its detail is the warning, and must quote no input.</param>
    /// <param name="reason">The metric's tag. A request is counted once, for its first slip.</param>
    /// <param name="isWrite">Whether to refuse without being asked to.</param>
    /// <returns>Null, or why the request is refused.</returns>
    public static ProblemDocument? Warn(this HttpContext context, ProblemDocument? slip, string reason, bool isWrite)
    {
        if (slip is null)
            return null;
        if (!context.Response.Headers.ContainsKey(Header))
            Exchange.Of(context).Slips.Record(context, reason, slip.Detail);
        Append(context, slip.Detail);
        return IfStrict(context, slip, isWrite);
    }

    private static ProblemDocument? WarnOfEach(HttpContext context, IgnoredParameters ignored, bool isWrite)
    {
        var names = ignored.Slips.Take(MaxParameters).ToArray();
        if (names is not [var first, ..])
            return null;
        var exchange = Exchange.Of(context);
        var warnings = Array.ConvertAll(names, name =>
            $"the parameter '{name}' has no effect: {ParameterAdvice.For(name, exchange.Route, ignored.Taken)}");
        foreach (var warning in warnings)
            Append(context, warning);
        exchange.Slips.Record(context, SlipRecorder.InQuery, IsWord(first) ? warnings[0] : "a parameter has no effect");
        return IfStrict(context, Problems.BadParameter(new(first, warnings[0])), isWrite);
    }

    /// <summary>Clients and proxies join repeated headers with commas, so a warning must have none.</summary>
    private static void Append(HttpContext context, string warning) =>
        context.Response.Headers.Append(Header, warning.Replace(',', ';'));

    /// <summary>Any other name stays out of the log: it may be an API key that was pasted into the URL.</summary>
    private static bool IsWord(string name) =>
        name.Length <= LongestLoggedName && name.All(one => char.IsAsciiLetter(one) || one is '-' or '_');

    private static ProblemDocument? IfStrict(HttpContext context, ProblemDocument refusal, bool isWrite)
    {
        switch (PreferHeader.IsStrict(context.Request.Headers[PreferHeader.Name].ToString()))
        {
            case true:
                context.Response.Headers["Preference-Applied"] = "handling=strict";
                return refusal;
            case null when isWrite:
                return refusal.WithDetail($"{refusal.Detail}. To write anyway, send Prefer: handling=lenient");
            default:
                return null;
        }
    }
}
