using Akka.Actor.Setup;
using KvPlatform.Loops;

namespace KvNode.Runtime;

/// <summary>
/// The <see cref="Loop"/>s of one actor system. A system that is created without them, such as the cluster's, runs the
/// same actors in the pool. Thread-safe.
/// </summary>
internal sealed class NodeLoops : Setup, IDisposable
{
    private readonly Loop[] _loops;
    private uint _dealt;
    private uint _sockets;

    /// <summary>Starts the threads.</summary>
    /// <param name="readSockets">False = .NET's poller and the pool read all sockets.</param>
    /// <param name="tick">The step of the loops' timers; null = <see cref="TimerWheel.DefaultTick"/>.</param>
    public NodeLoops(int count, bool readSockets = true, TimeSpan? tick = null)
    {
        _loops = new Loop[count];
        try
        {
            for (var i = 0; i < count; i++)
                _loops[i] = new Loop($"loop {i + 1}", readsSockets: readSockets, tick: tick);
            Journal = count > 0 ? new JournalThreads() : null;
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public static NodeLoops None { get; } = new(0);

    public IReadOnlyList<Loop> All => _loops;

    /// <summary>Null without loops.</summary>
    public JournalThreads? Journal { get; }

    public int Pollers => _loops.Count(loop => loop.Poller is not null);

    public bool ReadSockets => Pollers > 0;

    public static NodeLoops Of(ActorSystem system) => Of(system.Settings);

    public static NodeLoops Of(Akka.Actor.Settings settings) => settings.Setup.Get<NodeLoops>().GetOrElse(None);

    /// <summary>The index of the caller's loop. Other threads get the loops in turn. 0 without loops.</summary>
    public int Choose() => _loops.Length <= 1 ? 0
        : Array.IndexOf(_loops, Loop.Current) is >= 0 and var own ? own
        : NextIndex();

    /// <summary>Queues work for the caller's loop. The work of other threads goes to the pool.</summary>
    /// <param name="followsDisk">
    /// The work of threads outside the pool, which end commits and lookups, goes to the first loop and gathers there.
    /// </param>
    public void Queue(IThreadPoolWorkItem work, WorkKind kind, bool followsDisk)
    {
        if (Array.IndexOf(_loops, Loop.Current) is >= 0 and var own)
            _loops[own].Post(work, kind);
        else if (followsDisk && _loops.Length > 0 && !Thread.CurrentThread.IsThreadPoolThread)
            _loops[0].Post(work, kind);
        else
            ThreadPool.UnsafeQueueUserWorkItem(work, preferLocal: kind != WorkKind.Gathering);
    }

    /// <summary>The loops get the sockets in turn, but not while they are stuck: probes must still get in.</summary>
    /// <returns>Null if no loop can read another socket.</returns>
    public Loop? ForSocket()
    {
        var able = Array.FindAll(_loops, loop => loop is { Poller: not null, IsStuck: false });
        return able.Length == 0 ? null : able[Interlocked.Increment(ref _sockets) % (uint)able.Length];
    }

    public void Dispose()
    {
        foreach (var loop in _loops)
            loop?.Dispose();
        Journal?.Dispose();
    }

    private int NextIndex() => (int)(Interlocked.Increment(ref _dealt) % (uint)_loops.Length);
}
