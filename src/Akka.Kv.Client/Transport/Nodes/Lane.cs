namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// The places for one kind of call at one node, and the calls that wait for one. A call may take several places. It
/// enters while any is free, so that no call is too large for the lane.
/// </summary>
internal sealed class Lane(long places)
{
    private readonly Lock _gate = new();
    private readonly FairQueue<(TaskCompletionSource Turn, int Size)> _waiting = new();
    private long _places = places;
    private long _taken;

    /// <summary>Takes places, which the caller must <see cref="Leave"/> unless the task is cancelled.</summary>
    /// <param name="key">See <see cref="FairQueue{T}"/>. Calls that give the same one enter in their order.</param>
    public async Task EnterAsync(string key, int size, CancellationToken cancellationToken)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            if (TryEnter(size))
                return;
            _waiting.Enqueue(key, (turn, size));
        }

        using var link = cancellationToken.UnsafeRegister(_ => turn.TrySetCanceled(cancellationToken), null);
        await turn.Task.ConfigureAwait(false);
    }

    /// <summary>Overtakes nobody, since a place is free only while no call waits.</summary>
    public bool TryEnter(int size)
    {
        lock (_gate)
        {
            if (_taken >= _places)
                return false;
            _taken += size;
            return true;
        }
    }

    public void Leave(int size)
    {
        lock (_gate)
        {
            _taken -= size;
            Admit();
        }
    }

    /// <param name="resize">Gets the number of places and how many are taken, and returns the new number.</param>
    public void Resize(Func<long, long, long> resize)
    {
        lock (_gate)
        {
            _places = resize(_places, _taken);
            Admit();
        }
    }

    /// <summary>Cancelled calls stay in the queue until their turn.</summary>
    private void Admit()
    {
        while (_taken < _places && !_waiting.IsEmpty)
        {
            var (turn, size) = _waiting.Dequeue();
            if (turn.TrySetResult())
                _taken += size;
        }
    }
}
