namespace KvNode.Hosting;

/// <summary>What the runtime says that the process may use. It honours a container's limits.</summary>
/// <param name="HeapLimit">In bytes: <c>DOTNET_GCHeapHardLimit</c>, three quarters of a container's limit, or else the
/// machine's memory.</param>
/// <param name="IsShared">Whether the process does other work than running one node.</param>
internal sealed record ProcessLimits(long HeapLimit, int Cores, bool IsShared = false)
{
    public static ProcessLimits Current =>
        new(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes, Environment.ProcessorCount);
}
