namespace KvNode.Runtime;

/// <summary>
/// A thread that reads one peer's connection, and runs the work that follows from a few messages itself: waking a pool
/// thread costs more than answering a request. If there is more work, the pool gets all of it. The work must not
/// block, since nothing is read meanwhile.
/// </summary>
internal sealed class ReaderThread
{
    /// <summary>The most work items that wait for this thread.</summary>
    internal const int MaxWaiting = 8;

    /// <summary>The most work items between two reads. An actor that always has mail would never end.</summary>
    internal const int MaxInTurn = 64;

    /// <summary>
    /// After too much work, this many turns leave all to the pool, where a busy node's answers gather.
    /// </summary>
    internal const int Rest = 16;

    [ThreadStatic]
    private static ReaderThread? _current;

    private readonly Queue<IThreadPoolWorkItem> _waiting = new(MaxWaiting);

    /// <summary>Each item begins without the ambient state of the former one, as on the pool.</summary>
    private ExecutionContext? _clean;

    private int _taken;
    private int _resting;

    /// <summary>The reader on which the caller runs; null on any other thread.</summary>
    public static ReaderThread? Current => _current;

    /// <summary>Queues work for the calling thread if that is a reader with time to spare, else for the pool.</summary>
    /// <param name="preferLocal">As for <see cref="ThreadPool"/>: false = behind all work that is queued there.</param>
    public static void Queue(IThreadPoolWorkItem work, bool preferLocal = false)
    {
        if (_current?.TryTake(work) != true)
            ThreadPool.UnsafeQueueUserWorkItem(work, preferLocal);
    }

    /// <summary>Starts the thread. If the loop ever yields, the thread ends and the loop goes on in the pool.</summary>
    /// <param name="read">Calls <see cref="FinishTurn"/> before it blocks.</param>
    public Task RunAsync(Func<Task> read)
    {
        var reading = new TaskCompletionSource<Task>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            new Thread(Serve) { Name = "reader", IsBackground = true }.UnsafeStart();
        }
        catch (OutOfMemoryException)
        {
            // The runtime's word for a process that is out of threads or descriptors. The pool reads instead.
            return read();
        }

        return reading.Task.Unwrap();

        void Serve()
        {
            _current = this;
            _clean = ExecutionContext.Capture();
            var loop = read();
            FinishTurn();
            reading.SetResult(loop);
        }
    }

    /// <summary>Runs the work that waits, and what that queues in turn. Only this thread may call it.</summary>
    public void FinishTurn()
    {
        while (_waiting.TryDequeue(out var work))
            ExecutionContext.Run(_clean!, static work => ((IThreadPoolWorkItem)work!).Execute(), work);
        _taken = 0;
        _resting = Math.Max(0, _resting - 1);
    }

    private bool TryTake(IThreadPoolWorkItem work)
    {
        if (_resting > 0)
            return false;
        if (_taken < MaxInTurn && _waiting.Count < MaxWaiting)
        {
            _taken++;
            _waiting.Enqueue(work);
            return true;
        }

        // The earlier work goes too, or a link would send its answers in a parcel of their own.
        _resting = Rest;
        while (_waiting.TryDequeue(out var earlier))
            ThreadPool.UnsafeQueueUserWorkItem(earlier, preferLocal: false);
        return false;
    }
}
