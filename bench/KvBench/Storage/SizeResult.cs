namespace KvBench.Storage;

/// <summary>The results for one data set. Windows alternate, starting with the in-memory reference.</summary>
internal sealed class SizeResult(DataSet data)
{
    public DataSet Data => data;

    public double FillPerSecond { get; set; }

    /// <summary>The windows of the reference store, which holds everything in memory.</summary>
    public Dictionary<string, List<Window>> Reference { get; } = new() { ["put"] = [], ["get"] = [] };

    public Dictionary<string, List<Window>> Subject { get; } = new() { ["put"] = [], ["get"] = [] };

    /// <summary>The size of all files after a stop, which flushes the memory to them.</summary>
    public long DiskBytes { get; set; }

    public long Memory { get; set; }

    public TimeSpan ReadyAfterStop { get; set; }

    public TimeSpan ReadyAfterKill { get; set; }

    public static Window Median(IEnumerable<Window> windows)
    {
        var sorted = windows.OrderBy(window => window.Load.RequestsPerSecond).ToArray();
        return sorted[sorted.Length / 2];
    }
}
