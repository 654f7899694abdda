using System.Collections.Concurrent;

namespace Simulator;

/// <summary>
/// What has gone wrong inside this process's worlds without ending a run: errors that nodes have logged, broken
/// invariants, and exceptions of tasks that nobody awaited. Whoever ran a world takes them once it is disposed.
/// </summary>
internal static class UnexpectedErrors
{
    private static readonly ConcurrentQueue<string> Errors = new();

    /// <summary>Libraries drop tasks on purpose, so only exceptions that have passed through the store count.</summary>
    public static void WatchTasks() => TaskScheduler.UnobservedTaskException += (_, unobserved) =>
    {
        foreach (var failure in unobserved.Exception.InnerExceptions.Where(one => one is not ProcessEndingException))
        {
            if (failure.StackTrace?.Contains("   at KvNode.", StringComparison.Ordinal) == true)
                Add($"a task failed, and nobody awaited it: {failure}");
        }
    };

    public static void Add(string error) => Errors.Enqueue(error);

    public static IReadOnlyList<string> Take()
    {
        // Only its finalizer reports a task.
        GC.Collect();
        GC.WaitForPendingFinalizers();
        string[] errors = [.. Errors];
        Errors.Clear();
        return errors;
    }
}
