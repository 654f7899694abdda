namespace KvNode.Peers.Links;

/// <summary>
/// How much is on its way over a <see cref="PeerLink"/>: each parcel says what its sender has sent and taken until
/// then. A lost one is no matter, since the next one says it anew.
/// </summary>
/// <param name="most">Bytes that the other node may have to take before it gets more values.</param>
internal sealed class LinkFlow(long most)
{
    private ulong _sent;
    private ulong _takenThere;
    private ulong _told;

    /// <summary>What the other node had sent when it sent the last parcel that has arrived.</summary>
    public ulong Taken { get; private set; }

    /// <summary>Why values have to wait; null when they need not.</summary>
    public string? Refusal => _sent - _takenThere <= (ulong)most
        ? null
        : $"{_sent - _takenThere} bytes of answers are on their way already, of {most} that are allowed";

    /// <summary>The other node may wait to hear what was taken.</summary>
    public bool IsDue => Taken - _told > (ulong)most / 4;

    /// <returns>What was sent, this parcel included.</returns>
    public ulong Send(int size)
    {
        _told = Taken;
        return _sent += (ulong)size;
    }

    /// <param name="sent">As the parcel says.</param>
    /// <param name="taken">As the parcel says; null when it means another run of this node.</param>
    public void Receive(ulong sent, ulong? taken)
    {
        Taken = sent;
        _takenThere = taken ?? _takenThere;
    }

    /// <summary>The other node was restarted: nobody takes what was sent before.</summary>
    public void BeginAnew() => (_takenThere, Taken, _told) = (_sent, 0, 0);
}
