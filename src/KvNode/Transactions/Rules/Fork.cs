using KvNode.Lifecycle;

namespace KvNode.Transactions.Rules;

/// <summary>
/// Runs steps concurrently, and waits for all of them even if one fails. It observes each step's exception, since a
/// stopping node abandons the wait, and .NET would then report those exceptions as unobserved.
/// </summary>
internal static class Fork
{
    public static Task WhenAll(IEnumerable<Task> branches) => Task.WhenAll(branches.Select(Observed));

    public static Task<T[]> WhenAll<T>(IEnumerable<Task<T>> branches) => Task.WhenAll(branches.Select(Observed));

    private static TTask Observed<TTask>(TTask branch)
        where TTask : Task
    {
        branch.MayBeAbandoned();
        return branch;
    }
}
