namespace KvNode.Commands;

/// <summary>How .NET runs the nodes of <c>akka-kv local</c>. All of it is fixed before a node's <c>Main</c>.</summary>
internal static class LocalRuntime
{
    /// <summary>In bytes. A smaller node keeps the project's nursery of 12 MiB.</summary>
    private const long MemoryForLargeNursery = 1L << 30;

    /// <summary>Adds the variables that the user has not set.</summary>
    /// <param name="memory">The node's share of the memory, in bytes.</param>
    public static void Tune(IDictionary<string, string?> environment, long memory)
    {
        // These nodes share the cores, so each needs far fewer arenas than malloc's default of eight per core.
        environment.TryAdd("MALLOC_ARENA_MAX", "2");
        // A local ring is often loaded just after its start. So busy code is optimized at once, and only once.
        environment.TryAdd("DOTNET_TC_CallCountingDelayMs", "0");
        environment.TryAdd("DOTNET_TieredPGO", "0");
        // 48 MiB between two collections, each of which stops a node for about 2 ms.
        if (memory >= MemoryForLargeNursery)
            environment.TryAdd("DOTNET_GCGen0MaxBudget", "0x3000000");
    }
}
