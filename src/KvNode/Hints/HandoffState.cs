using Akka.Actor;
using KvNode.Peers;
using KvNode.Storage;

namespace KvNode.Hints;

/// <summary>What a <see cref="HintKeeper"/> knows of the hints for one peer.</summary>
internal sealed class HandoffState(Peer peer)
{
    private static readonly TimeSpan LeastPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(10);

    private readonly Backoff _backoff = new(LeastPause, LongestPause);

    public Peer Peer { get; } = peer;

    public string Address => Peer.Member.Address;

    /// <summary>Who delivers now; null = nobody.</summary>
    public IActorRef? Delivery { get; set; }

    /// <summary>Who is told when there is nothing left.</summary>
    public IActorRef? Asker { get; set; }

    /// <summary>Hints that the peer has got since there was nothing left for the last time.</summary>
    public int Delivered { get; private set; }

    /// <summary>Whether it was down while something was kept for it: the end of that is worth a line in the log.
    /// </summary>
    public bool WasAway { get; set; }

    /// <summary>How long after its end a delivery that has failed is followed by another one.</summary>
    public TimeSpan Pause { get; private set; }

    /// <summary>When the last delivery has ended, as the time provider counts.</summary>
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

    /// <summary>Nothing is left.</summary>
    public void Drained()
    {
        Asker = null;
        Delivered = 0;
        WasAway = false;
    }
}
