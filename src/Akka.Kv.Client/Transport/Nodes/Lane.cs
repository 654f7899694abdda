namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// The places for one kind of call at one node, and the calls that wait for one. A call may take several places. It
/// enters while any is free, so that no call is too large for the lane.
/// </summary>
/// <param name="places">How many there are now; at least one. It is asked whenever a call comes or leaves.</param>
internal sealed class Lane(Func<long> places)
{
    private readonly Lock _gate = new();
    private readonly FairQueue<(TaskCompletionSource<Places> Turn, int Size)> _waiting = new();
    private long _taken;

    public bool HasWaiters
    {
        get
        {
            lock (_gate)
                return !_waiting.IsEmpty;
        }
    }

    /// <param name="key">See <see cref="FairQueue{T}"/>. Calls that give the same one enter in their order.</param>
    public async Task<Places> EnterAsync(string key, int size, CancellationToken cancellationToken)
    {
        var turn = new TaskCompletionSource<Places>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            _waiting.Enqueue(key, (turn, size));
            Admit();
        }

        using var link = cancellationToken.UnsafeRegister(_ => turn.TrySetCanceled(cancellationToken), null);
        return await turn.Task.ConfigureAwait(false);
    }

    /// <returns>Null if the call would have to wait.</returns>
    public Places? TryEnter(int size)
    {
        lock (_gate)
            return _waiting.IsEmpty && _taken < places() ? new(this, size, _taken += size) : null;
    }

    public void Leave(int size)
    {
        lock (_gate)
        {
            _taken -= size;
            Admit();
        }
    }

    /// <summary>Cancelled calls stay in the queue until their turn.</summary>
    private void Admit()
    {
        while (!_waiting.IsEmpty && _taken < places())
        {
            var (turn, size) = _waiting.Dequeue();
            if (turn.TrySetResult(new(this, size, _taken + size)))
                _taken += size;
        }
    }
}

/// <summary>What one call holds in a <see cref="Nodes.Lane"/>, until this is first disposed of.</summary>
internal sealed class Places(Lane? lane, int size, long takenAtEntry) : IDisposable
{
    private int _hasLeft;

    /// <summary>For a call that needs no place.</summary>
    public static Places None { get; } = new(null, 0, 0);

    public Lane? Lane => lane;

    public int Size => size;

    /// <summary>The places that were taken once the call had entered, its own included.</summary>
    public long TakenAtEntry => takenAtEntry;

    /// <summary>An upload that was overtaken leaves again when it ends, as its delivery may have made room.</summary>
    public void Dispose() => lane?.Leave(Interlocked.Exchange(ref _hasLeft, 1) == 0 ? size : 0);
}
