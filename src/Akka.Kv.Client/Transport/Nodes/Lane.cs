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

    /// <summary>Whether a call that holds this many places would no longer get them.</summary>
    public bool IsFullWithout(int size)
    {
        lock (_gate)
            return _taken - size >= places();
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

/// <summary>What one call holds in a <see cref="Nodes.Lane"/>, until it disposes of this.</summary>
/// <param name="Lane">Null if the call needs no place.</param>
/// <param name="TakenAtEntry">The places that were taken once the call had entered, its own included.</param>
internal readonly record struct Places(Lane? Lane, int Size, long TakenAtEntry) : IDisposable
{
    public void Dispose() => Lane?.Leave(Size);
}
