namespace KvHttp.Tests.Support;

/// <summary>An action as work for a loop.</summary>
internal sealed class LoopWork(Action run) : IThreadPoolWorkItem
{
    public void Execute() => run();
}
