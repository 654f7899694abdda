using Akka.Remote.Transport;
using Google.Protobuf;

namespace Simulator;

/// <summary>
/// One end of a connection, as TCP gives it: what is written arrives in order, or the connection breaks. Whatever
/// arrives becomes work of the process that owns the end.
/// </summary>
/// <param name="link">carries what is written here</param>
internal sealed class SimulatedConnection(SimulatedNetwork network, SimulatedProcess owner, SimulatedLink link)
{
    private readonly Queue<(ByteString? Bytes, long Arrival)> _inFlight = new();
    private readonly Queue<IHandleEvent> _unread = new();
    private IHandleEventListener? _reader;
    private bool _isEnded;

    public SimulatedProcess Owner => owner;

    public SimulatedConnection Peer { get; set; } = null!;

    /// <summary>Who gets what arrives, and what has arrived already.</summary>
    public void Read(IHandleEventListener reader)
    {
        _reader = reader;
        for (var waiting = _unread.Count; waiting > 0; waiting--)
            owner.MakeReady(new ActionRunnable(Deliver));
    }

    /// <summary>Sends a frame. The link may lose, double or hold back one that carries messages of actors.</summary>
    /// <returns>False when the connection has ended.</returns>
    public bool Write(ByteString frame)
    {
        owner.World.VerifyThread();
        if (_isEnded)
            return false;
        owner.World.Record(TraceDigest.Of(frame.Span));
        if (!RemoteFrame.CarriesMessages(frame))
        {
            Send(frame);
            return true;
        }

        if (network.Sent is { } sent && RemoteFrame.MessageIn(frame) is { } message)
            sent(message with { Peer = Peer.Owner.Node });
        var (conditions, chance) = (link.Conditions, link.Faults);
        var isExposed = conditions.Only is not { } only || (RemoteFrame.MessageIn(frame) is { } one && only(one));
        if (link.IsFull || frame.Length > conditions.LosesAbove || (isExposed && chance.Chance(conditions.Loss)))
            return true;
        if (isExposed && chance.Chance(conditions.Duplication))
            SendLater(frame);
        if (isExposed && chance.Chance(conditions.Reordering))
            SendLater(frame);
        else
            Send(frame);
        return true;
    }

    /// <summary>Ends it here, and tells the peer.</summary>
    public void Close()
    {
        if (_isEnded)
            return;
        Send(null);
        Forget();
    }

    /// <summary>The network breaks it: both ends hear of that.</summary>
    public void Break()
    {
        End();
        Peer.End();
    }

    /// <summary>
    /// The system under a process closes its connections, and says so to the peers; a machine without power does not.
    /// </summary>
    public void OnOwnerDied()
    {
        if (_isEnded)
            return;
        if (owner.Node!.IsOn)
            Send(null);
        Forget();
    }

    private void SendLater(ByteString frame) => owner.World.After(
        link.Faults.Between(TimeSpan.Zero, link.Conditions.ReorderingDelay),
        () =>
        {
            if (!_isEnded)
                Send(frame);
        },
        owner);

    /// <param name="frame">Null: the connection ends.</param>
    private void Send(ByteString? frame)
    {
        _inFlight.Enqueue((frame, link.ArrivalOf(frame?.Length ?? 0)));
        if (_inFlight.Count == 1)
            AwaitArrival();
    }

    private void AwaitArrival() => owner.World.At(_inFlight.Peek().Arrival, Arrive);

    /// <summary>The first frame in flight is at the peer, or waits while the link does not carry it.</summary>
    private void Arrive()
    {
        if (link.IsBlocked || _inFlight.Peek().Bytes?.Length > link.Conditions.StallsAbove)
        {
            link.WhenUnblocked(Arrive);
            return;
        }

        var (frame, _) = _inFlight.Dequeue();
        if (_inFlight.Count > 0)
            AwaitArrival();
        Peer.Take(frame);
    }

    private void Take(ByteString? frame)
    {
        if (frame is null)
            End();
        else if (!_isEnded)
            Receive(new InboundPayload(frame));
        else if (owner.Node!.IsOn)
            // A machine that is up knows nothing of such a connection any more.
            Send(null);
    }

    private void End()
    {
        if (_isEnded)
            return;
        Receive(new Disassociated(DisassociateInfo.Unknown));
        Forget();
    }

    private void Forget()
    {
        _isEnded = true;
        network.Forget(this);
    }

    private void Receive(IHandleEvent what)
    {
        _unread.Enqueue(what);
        if (_reader is not null)
            owner.MakeReady(new ActionRunnable(Deliver));
    }

    private void Deliver()
    {
        var next = _unread.Dequeue();
        if (network.Received is { } received && next is InboundPayload { Payload: var frame }
            && RemoteFrame.CarriesMessages(frame) && RemoteFrame.MessageIn(frame) is { } message)
            received(owner, message with { Peer = Peer.Owner.Node });
        _reader!.Notify(next);
    }
}
