using Akka.Actor;
using KvNode;

namespace KvSimulation.Running;

/// <summary>Runs an operator's commands inside a node, as its <c>pbm</c> listener would.</summary>
internal static class NodeCalls
{
    /// <returns>Completes with null if the node is down, ends meanwhile, or does not answer.</returns>
    public static Task<T?> Call<T>(this Machine machine, Func<NodeHost, Task<T>> command)
        where T : class
    {
        if (machine is not { Node: { } node, Hardware.Process: var process })
            return Task.FromResult<T?>(null);
        var answer = new TaskCompletionSource<T?>();
        process.Died += () => answer.TrySetResult(null);
        process.Begin(() => command(node)).ContinueWith(
            asked => answer.TrySetResult(asked.IsCompletedSuccessfully ? asked.Result : null),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default);
        return answer.Task;
    }

    public static Task<T> AskAsync<T>(this NodeHost node, string actor, object question, TimeSpan limit) =>
        node.System.ActorSelection($"/user/{actor}").Ask<T>(question, limit);
}
