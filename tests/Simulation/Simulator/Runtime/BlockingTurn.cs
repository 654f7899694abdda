using System.Runtime.ExceptionServices;

namespace Simulator;

/// <summary>
/// An actor's turn that can stop halfway while the world goes on, as a thread does that waits for a disk. It is a
/// coroutine: it has a thread for its stack, but that thread runs only while the world's thread waits for it.
/// </summary>
internal sealed class BlockingTurn : IDisposable
{
    private readonly SimulatedProcess _process;
    private readonly SemaphoreSlim _resumed = new(0);
    private readonly SemaphoreSlim _yielded = new(0);
    private ExceptionDispatchInfo? _failure;
    private bool _hasEnded;

    private BlockingTurn(SimulatedProcess process) => _process = process;

    /// <summary>The one whose code is running; null in all other code.</summary>
    public static BlockingTurn? Current { get; private set; }

    /// <summary>Runs the turn until it ends or blocks.</summary>
    public static void Begin(SimulatedProcess process, Action code)
    {
        var turn = new BlockingTurn(process);
        new Thread(() => turn.Run(code)) { IsBackground = true }.UnsafeStart();
        turn.Resume();
    }

    /// <summary>
    /// Returns once the time has passed and the process is not paused. It returns at once when the process dies, so
    /// that the thread ends; no actor of that process gets what the rest of the turn sends. Hold no lock.
    /// </summary>
    public void Block(TimeSpan time)
    {
        if (_process.IsDead)
            return;
        _process.World.After(time, Resume, _process);
        _process.Died += Resume;
        _yielded.Release();
        _resumed.Wait();
        _process.Died -= Resume;
    }

    public void Dispose()
    {
        _resumed.Dispose();
        _yielded.Dispose();
    }

    private void Resume()
    {
        using var context = NoContext.Enter();
        Current = this;
        _resumed.Release();
        _yielded.Wait();
        Current = null;
        if (_hasEnded)
            Dispose();
        _failure?.Throw();
    }

    private void Run(Action code)
    {
        _resumed.Wait();
        try
        {
            code();
        }
        catch (Exception e)
        {
            _failure = ExceptionDispatchInfo.Capture(e);
        }

        _hasEnded = true;
        _yielded.Release();
    }
}
