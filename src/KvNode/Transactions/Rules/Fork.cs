using KvNode.Lifecycle;

namespace KvNode.Transactions.Rules;

/// <summary>
/// Runs steps side by side, and waits for all of them even if one fails. A node that stops cuts the wait off, and must
/// not report the failures so far as exceptions that nobody has awaited.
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
