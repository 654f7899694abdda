using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Event;
using KvMessages.Peer;
using KvMessages.Replica;
using KvMessages.Wire;
using KvNode.Lifecycle;

namespace KvNode.Peers.Links;

/// <summary>
/// All that this node and another one ask and answer each other about replicas. What its mailbox holds travels as one
/// <see cref="Parcel"/>; it never waits for more, so a lone question goes at once.
/// </summary>
/// <param name="peer">The other node, as <c>host:port</c>.</param>
/// <param name="maxOnTheWay">Bytes of values that may be on their way to it as answers.</param>
/// <param name="replicas">Takes its questions.</param>
internal sealed class PeerLink(IRemoting remoting, string peer, long maxOnTheWay, IActorRef replicas) : UntypedActor
{
    /// <summary>
    /// A parcel of so many bytes is sent; a longer message travels alone, and does not hold up short ones.
    /// </summary>
    private const int FullAt = 32 * 1024;

    /// <summary>Room in a remote message for what is not the parcel.</summary>
    internal const int Overhead = 4 * 1024;

    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly IScheduler _clock = Context.System.Scheduler;
    private readonly IActorRef _other = remoting.Resolve(peer, ParcelRouter.Name);
    private readonly int _maxParcel = remoting.MaxFrame - Overhead;
    private readonly uint _run = remoting.Run;
    private readonly ParcelWriter _parcel = new(remoting.Run);
    private readonly LinkFlow _flow = new(maxOnTheWay);
    private readonly Dictionary<uint, OpenAsk> _open = [];
    private uint _last;

    /// <summary>The other node's, as its last parcel says; 0 before the first one.</summary>
    private uint _otherRun;

    private TimeSpan _lookedAt;
    private bool _isDue;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ReplicaRequest question:
                Ask(question, Sender);
                break;
            case LinkAnswer answer when answer.AskedBy == _otherRun:
                Answer(answer.Number, answer.Reply);
                break;
            case LinkAnswer:
                // Who has asked was restarted since.
                break;
            case Parcel parcel:
                Unpack(parcel);
                break;
            case Due:
                _isDue = false;
                Send();
                ForgetLate();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Also before a restart: then nobody knows any more who has asked.</summary>
    protected override void PostStop()
    {
        foreach (var ask in _open.Values)
            ask.Asker.Tell(new ReplicaFailed("the link to its node has stopped"), ActorRefs.NoSender);
    }

    private void Ask(ReplicaRequest question, IActorRef asker)
    {
        // It has waited here for too long, and so has whoever asks.
        if (question.Deadline <= _clock.MonotonicClock)
            return;
        if (Pack(++_last, question) is { } refusal)
            asker.Tell(new ReplicaFailed(refusal), ActorRefs.NoSender);
        else
            _open[_last] = new OpenAsk(asker, question.Deadline);
    }

    private void Answer(uint number, object reply)
    {
        var crowd = reply is Held { Entry: not null } ? _flow.Refusal : null;
        if ((crowd ?? Pack(number, reply)) is { } refusal)
            Pack(number, new ReplicaFailed(refusal));
    }

    /// <returns>Why the message cannot be sent; null when it will be.</returns>
    private string? Pack(uint number, object message)
    {
        try
        {
            while (!_parcel.TryAdd(
                number, message, _clock.MonotonicClock, limit: _parcel.IsEmpty ? _maxParcel : FullAt))
            {
                if (_parcel.IsEmpty)
                    return $"a message of more than {_maxParcel} bytes is not sent: is kv.http.max-value-size the "
                        + "same on all nodes?";
                Send();
            }
        }
        catch (SerializationException e)
        {
            return e.Message;
        }

        // A full one takes nothing more: to find that out, the next message would be written for nothing.
        if (_parcel.Size >= FullAt)
            Send();
        SendSoon();
        return null;
    }

    private void SendSoon()
    {
        if (!_isDue)
            Self.Tell(Due.Instance);
        _isDue = true;
    }

    private void Send()
    {
        if (!_parcel.IsEmpty || _flow.IsDue)
        {
            // An empty one is no news: else both would tell each other for ever.
            var sent = _flow.Send(_parcel.IsEmpty ? 0 : _parcel.Size);
            _other.Tell(_parcel.Take(_otherRun, sent, _flow.Taken), Self);
        }
    }

    private void Unpack(Parcel parcel)
    {
        try
        {
            var reader = new ParcelReader(parcel, _clock.MonotonicClock);
            if (reader.Run != _otherRun)
            {
                // Its answers belong to the run before.
                Send();
                _otherRun = reader.Run;
                _flow.BeginAnew();
            }

            _flow.Receive(reader.Sent, reader.AskedBy == _run ? reader.Taken : null);
            if (_flow.IsDue)
                SendSoon();

            while (reader.Next())
                Deliver(reader.Number, reader.IsQuestion, MessageOf(reader), isOwn: reader.AskedBy == _run);
        }
        catch (SerializationException e)
        {
            _log.Warning(PeerEvents.ParcelDamaged, peer, e.Message);
        }
    }

    /// <summary>A damaged message costs its own question an error, and the others nothing.</summary>
    private static object MessageOf(ParcelReader reader)
    {
        try
        {
            return reader.Message();
        }
        catch (SerializationException e)
        {
            return new ReplicaFailed(e.Message);
        }
    }

    private void Deliver(uint number, bool isQuestion, object message, bool isOwn)
    {
        if (message is ReplicaRequest question)
            replicas.Tell(question, new LinkedAsker(Self, _other, number, _otherRun));
        else if (isQuestion)
            Answer(number, message);
        else if (isOwn && _open.Remove(number, out var ask))
            ask.Asker.Tell(message, ActorRefs.NoSender);
    }

    /// <summary>Replicas drop what is late without an answer.</summary>
    private void ForgetLate()
    {
        var now = _clock.MonotonicClock;
        if (now - _lookedAt < LookInterval)
            return;
        _lookedAt = now;
        foreach (var (number, ask) in _open)
        {
            if (ask.Until < now)
                _open.Remove(number);
        }
    }

    private readonly record struct OpenAsk(IActorRef Asker, TimeSpan Until);

    /// <summary>All that was in the mailbox before it is packed.</summary>
    private sealed class Due : INoSerializationVerificationNeeded
    {
        public static readonly Due Instance = new();
    }
}
