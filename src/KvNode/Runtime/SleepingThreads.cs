using Akka.Dispatch;
using KvPlatform;

namespace KvNode.Runtime;

/// <summary>A fixed number of threads that sleep at once when they have no work.</summary>
internal sealed class SleepingThreads : ExecutorService
{
    private readonly Queue<IRunnable> _work = [];
    private bool _isShutDown;

    public SleepingThreads(string id, string name, int count, int nice)
        : base(id)
    {
        for (var i = 0; i < count; i++)
            BackgroundThread.Start(name, nice, Serve);
    }

    public override void Execute(IRunnable run)
    {
        lock (_work)
        {
            if (_isShutDown)
                throw new RejectedExecutionException($"{Id} is shut down");
            _work.Enqueue(run);
            Monitor.Pulse(_work);
        }
    }

    public override void Shutdown()
    {
        lock (_work)
        {
            _isShutDown = true;
            Monitor.PulseAll(_work);
        }
    }

    private void Serve()
    {
        while (Next() is { } run)
            run.Run();
    }

    private IRunnable? Next()
    {
        lock (_work)
        {
            while (_work.Count == 0 && !_isShutDown)
                Monitor.Wait(_work);
            return _work.TryDequeue(out var run) ? run : null;
        }
    }
}
