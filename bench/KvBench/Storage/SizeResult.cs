namespace KvBench.Storage;

/// <summary>The results for one data set. Windows alternate, starting with the in-memory reference.</summary>
internal sealed class SizeResult(DataSet data)
{
    public DataSet Data => data;

    public double FillPerSecond { get; set; }

    /// <summary>The windows of the reference store, which holds everything in memory.</summary>
    public Dictionary<string, Series> Reference { get; } = new() { ["put"] = new(), ["get"] = new() };

    public Dictionary<string, Series> Subject { get; } = new() { ["put"] = new(), ["get"] = new() };

    /// <summary>The size of all files after a stop, which flushes the memory to them.</summary>
    public long DiskBytes { get; set; }

    public long Memory { get; set; }

    public TimeSpan ReadyAfterStop { get; set; }

    public TimeSpan ReadyAfterKill { get; set; }
}
