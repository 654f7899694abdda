using KvPlatform.Loops;

namespace KvPlatform.Tests.Loops;

/// <summary>An action as work for a loop.</summary>
internal sealed class Work(Action run) : IThreadPoolWorkItem
{
    /// <summary>Runs a function as work of that loop.</summary>
    public static Task<T> On<T>(Loop loop, Func<T> run, WorkKind kind = WorkKind.Prompt)
    {
        var result = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        loop.Post(new Work(() => result.SetResult(run())), kind);
        return result.Task.WaitAsync(Eventually.Patience);
    }

    public void Execute() => run();
}
