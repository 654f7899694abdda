using System.Runtime.ExceptionServices;
using KvNode.Repair.Exchange;

namespace KvNode.Repair.Moves;

/// <summary>Runs the workers of a <see cref="Transfer"/> side by side.</summary>
internal static class Workers
{
    /// <summary>
    /// Ends with the last worker. Each one's failure is taken at once: if the node stopped before the others had ended,
    /// a failed task that nobody had awaited would be reported as a bug.
    /// </summary>
    /// <exception cref="IOException">A worker's failure. One of this node's own storage comes first.</exception>
    public static async Task RunAsync(int count, Func<Task> work)
    {
        IOException? failure = null;
        await Task.WhenAll(Enumerable.Range(0, count).Select(_ => TryWorkAsync()));
        if (failure is not null)
            ExceptionDispatchInfo.Throw(failure);

        async Task TryWorkAsync()
        {
            try
            {
                await work();
            }
            catch (IOException e)
            {
                failure = failure is null or RepairException ? e : failure;
            }
        }
    }
}
