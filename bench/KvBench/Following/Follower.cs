using System.IO.Compression;
using System.Text.Json.Nodes;

namespace KvBench.Following;

/// <summary><c>akka-kv snapshot follow</c>, with a new folder as its place.</summary>
internal sealed class Follower : IDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(50);

    private readonly TestFolder _place = new();
    private readonly ChildProcess _process;

    public Follower(NodeRing ring)
    {
        var urls = string.Join(',', ring.Nodes.Select(node => node.Url));
        _process = new(
            [ring.Nodes[0].Binary, "snapshot", "follow", _place.Path, "--url", urls],
            new Dictionary<string, string> { ["KV_API_KEY"] = "", ["KV_CA"] = "", ["no_proxy"] = "*" },
            isShortLived: false);
    }

    /// <summary>CPU time used so far.</summary>
    public TimeSpan Processor => Running.Processor;

    private ChildProcess Running => _process.HasExited
        ? throw new InvalidOperationException($"the follower ended with {_process.ExitCode}:\n{_process.Output}")
        : _process;

    /// <summary>Only the name of a file that ends at a point has a time.</summary>
    private IEnumerable<FileInfo> PointFiles => new DirectoryInfo(_place.Path).EnumerateDirectories("*.changes")
        .SelectMany(folder => folder.EnumerateFiles("*Z.jsonl.gz"));

    public Task WaitForFirstPoint() => Eventually.Holds(
        () => Task.FromResult(Running.Output), _ => PointFiles.Any(), "the follower's first point",
        Eventually.Patience, everyMs: 100);

    /// <summary>
    /// Samples how many seconds of writes the loss of the ring would have cost: the time since the
    /// <c>completeUntil</c> of the newest point that was stored by then.
    /// </summary>
    /// <param name="start">After the first point.</param>
    public List<double> AgesBetween(DateTime start, DateTime end)
    {
        var points = PointFiles.Select(file => (StoredAt: file.LastWriteTimeUtc, Until: CompleteUntil(file))).ToList();
        return
        [
            .. from step in Enumerable.Range(0, (int)((end - start) / Step) + 1)
               let now = start + step * Step
               select (now - points.Where(point => point.StoredAt <= now).Max(point => point.Until)).TotalSeconds,
        ];
    }

    public void Dispose()
    {
        _process.Dispose();
        _place.Dispose();
    }

    private static DateTime CompleteUntil(FileInfo file)
    {
        using var text = new StreamReader(new GZipStream(file.OpenRead(), CompressionMode.Decompress));
        var last = text.ReadToEnd().TrimEnd('\n').Split('\n')[^1];
        return ((DateTimeOffset)JsonNode.Parse(last)!["completeUntil"]!).UtcDateTime;
    }
}
