namespace KvNode.Commands;

/// <summary>
/// The bytes that .NET may allocate between two collections. Even a small collection stops a node for about 2 ms, so
/// fewer are better. The size is fixed before <c>Main</c>: the project sets 12 MiB, and only a launcher can raise it.
/// </summary>
internal static class Nursery
{
    public const string Variable = "DOTNET_GCGen0MaxBudget";

    /// <summary>48 MiB. .NET reads the variable as a hexadecimal number.</summary>
    public const string Large = "0x3000000";

    private const long LeastMemory = 1L << 30;

    /// <summary>Gives a node with enough memory the large nursery, unless the user has chosen a size.</summary>
    /// <param name="memory">The node's share of the memory, in bytes.</param>
    public static void RaiseIn(IDictionary<string, string?> environment, long memory)
    {
        if (memory >= LeastMemory)
            environment.TryAdd(Variable, Large);
    }
}
