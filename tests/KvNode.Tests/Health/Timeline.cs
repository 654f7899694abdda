using System.Globalization;
using KvNode.Peers.Breaker;

namespace KvNode.Tests.Health;

/// <summary>Scripts of seconds, as <c>10x 5.</c>: ten seconds of one letter, then five of another.</summary>
internal static class Timeline
{
    public static IEnumerable<(TimeSpan Now, char Letter)> Of(string script) =>
        script.Split(' ')
            .SelectMany(run => Enumerable.Repeat(run[^1], int.Parse(run[..^1], CultureInfo.InvariantCulture)))
            .Select((letter, second) => (TimeSpan.FromSeconds(second), letter));

    /// <summary>
    /// <c>.</c> all succeed, <c>!</c> a flood succeeds, <c>x</c> all fail, <c>t</c> a third fails, <c>f</c> a few fail,
    /// <c>k</c> a flood for one key fails. Any other letter is an idle second.
    /// </summary>
    public static OutcomeCounts OutcomesOf(char letter) => letter switch
    {
        '.' => new(30, 0),
        '!' => new(10_000, 0),
        'x' => new(0, 30, ulong.MaxValue, "no answer"),
        't' => new(20, 10, ulong.MaxValue, "refused"),
        'f' => new(27, 3, ulong.MaxValue, "refused"),
        'k' => new(0, 10_000, FailedKeys: 1, "damaged"),
        _ => default,
    };
}
