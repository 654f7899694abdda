using KvNode.Peers;
using KvNode.Storage;

namespace KvNode.Hints;

/// <summary>What a <see cref="HandoffManager"/> knows of the hints for one peer.</summary>
internal sealed class HandoffState(Peer peer)
{
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(10);

    private readonly Backoff _backoff = new(MinPause, MaxPause);

    public Peer Peer { get; } = peer;

    public string Address => Peer.Member.Address;

    /// <summary>The running delivery; null = there is none.</summary>
    public IActorRef? Delivery { get; set; }

    /// <summary>The actor to notify when the queue is drained.</summary>
    public IActorRef? Asker { get; set; }

    /// <summary>Hints delivered since the queue was last drained.</summary>
    public int Delivered { get; private set; }

    /// <summary>Whether the peer was down while hints were pending; if so, their delivery is logged.</summary>
    public bool WasAway { get; set; }

    /// <summary>The wait between a failed delivery and the next attempt.</summary>
    public TimeSpan Pause { get; private set; }

    /// <summary>When the last delivery ended, as a timestamp of the time provider.</summary>
    public long EndedAt { get; private set; }

    public void End(int delivered, bool isDrained, long now)
    {
        Delivery = null;
        EndedAt = now;
        Delivered += delivered;
        if (delivered > 0 || isDrained)
            _backoff.Reset();
        Pause = isDrained ? TimeSpan.Zero : _backoff.Next();
    }

    /// <summary>Resets the state once no hints are left.</summary>
    public void Drained()
    {
        Asker = null;
        Delivered = 0;
        WasAway = false;
    }
}
