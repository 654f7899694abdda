using System.Diagnostics;
using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;
using KvBench.Phases;

namespace KvBench.Growth;

/// <summary>What all founders of a ring use in a second. Packets are those of TCP with data, between nodes.</summary>
/// <param name="Packets">Without those of Akka.Cluster.</param>
/// <param name="Cores">Seconds of CPU time.</param>
internal sealed partial record Usage(double Packets, double ClusterPackets, double Cores)
{
    public static async Task<Usage> Measure(LoggedRing ring, TimeSpan window)
    {
        var before = await Connections();
        var clock = Stopwatch.StartNew();
        var cores = await ring.ShareOfCore(window);
        var after = await Connections();
        var seconds = clock.Elapsed.TotalSeconds;
        return new Usage(Rate(ring.Nodes.Select(node => node.RemotePort)), Rate(ring.ClusterPorts), cores);

        // Only the accepting end has one of these ports, so each connection counts once.
        double Rate(IEnumerable<int> ports) => after.Where(connection => ports.Contains(connection.Key.Port))
            .Sum(connection => connection.Value - before.GetValueOrDefault(connection.Key)) / seconds;
    }

    /// <summary>The packets in both directions of each open connection so far, by local port and peer.</summary>
    private static async Task<Dictionary<(int Port, string Peer), long>> Connections()
    {
        var listing = await Cli.Wrap("ss").WithArguments("-HOtin state established").ExecuteBufferedAsync();
        var connections = new Dictionary<(int, string), long>();
        foreach (Match line in Connection().Matches(listing.StandardOutput))
        {
            connections[(int.Parse(line.Groups["port"].Value), line.Groups["peer"].Value)] =
                Segments().Matches(line.Value).Sum(segments => long.Parse(segments.Groups["count"].Value));
        }

        return connections;
    }

    [GeneratedRegex(@"^\d+ +\d+ +\S+:(?<port>\d+) +(?<peer>\S+).*", RegexOptions.Multiline)]
    private static partial Regex Connection();

    [GeneratedRegex(@"data_segs_(in|out):(?<count>\d+)")]
    private static partial Regex Segments();
}
