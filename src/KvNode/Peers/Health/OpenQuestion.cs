using Akka.Actor;

namespace KvNode.Peers.Health;

/// <summary>
/// A question that a peer has not answered yet: a link in that peer's list of them, which alone touches the fields.
/// </summary>
/// <param name="asker">Who is told when the peer is lost.</param>
/// <param name="isOfRead">Whether a read waits for it: what the replica holds, or a write-back.</param>
internal sealed class OpenQuestion(IActorRef asker, bool isOfRead = false)
{
    public IActorRef Asker { get; } = asker;

    public bool IsOfRead { get; } = isOfRead;

    /// <summary>Of the value that has to get to the peer.</summary>
    public int Bytes { get; init; }

    /// <summary>In the unit of the time provider's timestamps.</summary>
    public long StartedAt { get; set; }

    /// <summary>False before it is put in the list, and after it was taken out.</summary>
    public bool IsOpen { get; set; }

    /// <summary>True once it was counted as slow.</summary>
    public bool IsSlow { get; set; }

    public OpenQuestion? Older { get; set; }

    public OpenQuestion? Newer { get; set; }
}
