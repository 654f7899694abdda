namespace KvBench.Storage;

/// <summary>A load of some seconds, with the flushes and compactions that it left behind.</summary>
/// <param name="Processor">The processor time of all nodes, for both.</param>
/// <param name="Afterwards">The part of it that came after the load.</param>
internal sealed record Window(LoadResult Load, TimeSpan Processor, TimeSpan Afterwards)
{
    /// <summary>The load's length, plus the time that all cores need for what it left behind.</summary>
    public double Seconds =>
        Load.Requests / Load.RequestsPerSecond + Afterwards.TotalSeconds / Environment.ProcessorCount;
}
