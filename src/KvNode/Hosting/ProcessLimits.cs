namespace KvNode.Hosting;

/// <summary>What the runtime says that the process may use. It honours a container's limits.</summary>
/// <param name="HeapLimit">In bytes: <c>DOTNET_GCHeapHardLimit</c>, three quarters of a container's limit, or else the
/// machine's memory.</param>
/// <param name="IsShared">Whether the process does other work than running one node.</param>
internal sealed record ProcessLimits(long HeapLimit, int Cores, bool IsShared = false)
{
    public static ProcessLimits Current
    {
        get
        {
            var memory = GC.GetGCMemoryInfo();
            return new(memory.TotalAvailableMemoryBytes, Environment.ProcessorCount)
            {
                OutsideHeap = OutsideHeapOf(memory),
            };
        }
    }

    /// <summary>The bytes that a full heap leaves of the container or machine; null = the heap has no limit.</summary>
    public long? OutsideHeap { get; init; }

    /// <summary>The runtime tells the whole memory only through its threshold of high load, a percentage.</summary>
    private static long? OutsideHeapOf(GCMemoryInfo memory)
    {
        var settings = GC.GetConfigurationVariables();
        if (settings.GetValueOrDefault("GCHeapHardLimit") is not (long and > 0)
            || settings.GetValueOrDefault("GCHighMemPercent") is not (long percent and > 0))
            return null;
        // The threshold was rounded down.
        var whole = (memory.HighMemoryLoadThresholdBytes + 1) * 100 / percent;
        return Math.Max(0, whole - memory.TotalAvailableMemoryBytes);
    }
}
