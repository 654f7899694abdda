namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>The places for one kind of call at one node, and the calls that wait for one.</summary>
internal sealed class Lane(int places)
{
    private readonly Lock _gate = new();
    private readonly FairQueue<TaskCompletionSource> _waiting = new();
    private int _free = places;

    /// <summary>Takes a place, which the caller must <see cref="Leave"/> unless the task is cancelled.</summary>
    /// <param name="key">See <see cref="FairQueue{T}"/>. Calls that give the same one enter in their order.</param>
    public async Task EnterAsync(string key, CancellationToken cancellationToken)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            if (TryEnter())
                return;
            _waiting.Enqueue(key, turn);
        }

        using var link = cancellationToken.UnsafeRegister(_ => turn.TrySetCanceled(cancellationToken), null);
        await turn.Task.ConfigureAwait(false);
    }

    /// <summary>Overtakes nobody, since a place is free only while no call waits.</summary>
    public bool TryEnter()
    {
        lock (_gate)
        {
            if (_free == 0)
                return false;
            _free--;
            return true;
        }
    }

    public void Leave()
    {
        lock (_gate)
        {
            // Cancelled calls stay in the queue until their turn.
            while (!_waiting.IsEmpty)
            {
                if (_waiting.Dequeue().TrySetResult())
                    return;
            }

            _free++;
        }
    }
}
