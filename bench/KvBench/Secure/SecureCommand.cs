using System.CommandLine;
using Calibration;

namespace KvBench.Secure;

/// <summary>The command <c>secure</c>: the joint cost of HTTPS, an API key and TLS between nodes.</summary>
internal static class SecureCommand
{
    private static readonly Option<int> Seconds = new("--seconds")
    {
        Description = "length of each run; in a short one, the connections' TLS handshakes inflate the cost",
        DefaultValueFactory = _ => 8,
    };

    private static readonly Option<int> Rounds =
        new("--rounds") { Description = "how often each load is measured", DefaultValueFactory = _ => 4 };

    private static readonly Option<int> WarmUp = new("--warm-up")
    {
        Description = "unmeasured seconds for each ring and load",
        DefaultValueFactory = _ => (int)RingComparison.Compiling.TotalSeconds,
    };

    /// <param name="output">An option that other commands have, too.</param>
    /// <param name="root">The repository.</param>
    /// <param name="report">Takes the result.</param>
    public static Command Create(Option output, Func<string> root, Func<ParseResult, string, Task> report)
    {
        var command = new Command("secure", "the processor time of PUT and GET with and without --secure, in turn")
        {
            Seconds, Rounds, WarmUp, output,
        };
        command.SetAction(async parsed =>
        {
            using var secured = new Cluster(root());
            using var open = new Cluster(root());
            await secured.Secure();
            await Task.WhenAll(secured.StartNodes(3), open.StartNodes(3));
            var comparison = new RingComparison(
                root(), TimeSpan.FromSeconds(parsed.GetValue(Seconds)), TimeSpan.FromSeconds(parsed.GetValue(WarmUp)),
                parsed.GetValue(Rounds));
            var table = await comparison.Run(("with --secure", secured), ("without", open));
            await report(parsed, $"{table}\nCache-line hand-over: {CacheLine.HandOversPerSecond() / 1e6:F1} M/s.\n");
        });
        return command;
    }
}
