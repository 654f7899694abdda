using System.Collections.Concurrent;
using Akka.Configuration.Hocon;

namespace Simulator.Hooks;

/// <summary>
/// Each start of a system parses the same reference configurations, which takes longer than all the rest of it. Nobody
/// changes what was parsed.
/// </summary>
[Replaces("Akka.Configuration.Hocon.Parser")]
public static class ParserHooks
{
    private static readonly ConcurrentDictionary<string, HoconRoot> Parsed = new();

    public static HoconRoot Parse(string text, Func<string, HoconRoot>? includeCallback) => includeCallback is null
        ? Parsed.GetOrAdd(text, static unknown => Parser.Parse(unknown, null))
        : Parser.Parse(text, includeCallback);
}
