using Akka.Configuration;
using Akka.Dispatch;
using KvPlatform;

// Configuration files name this class, so it keeps its namespace.
namespace KvNode.Hosting;

/// <summary>Runs actors on a fixed number of <see cref="BackgroundThread"/>s.</summary>
internal sealed class BackgroundExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) =>
        new Threads(id, Config.GetInt("threads"), Config.GetInt("nice"));

    private sealed class Threads : ExecutorService
    {
        private readonly Queue<IRunnable> _work = [];
        private bool _isShutDown;

        public Threads(string id, int count, int nice)
            : base(id)
        {
            for (var i = 0; i < count; i++)
                BackgroundThread.Start("background", nice, Serve);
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
}
