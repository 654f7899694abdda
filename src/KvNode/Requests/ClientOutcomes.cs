using KvNode.Peers.Breaker;

namespace KvNode.Requests;

/// <summary>Counts what clients get, by the <see cref="OutcomeRules"/>. Thread-safe, without a lock.</summary>
internal sealed class ClientOutcomes
{
    private const string Unanswered = "the node has not answered the request at all";

    /// <summary>A coordinator replies at its deadline; if it is still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly OutcomeCounter[] _counters =
        Array.ConvertAll(Enum.GetValues<RequestClass>(), _ => new OutcomeCounter());

    /// <summary>One request stands for all in the search for lost ones, so that none needs a timer.</summary>
    private volatile Recorder? _sample;

    private bool _hasHeavyLoad;

    public OutcomeCounter this[RequestClass requests] => _counters[(int)requests];

    /// <returns>The reference to which the coordinator must reply.</returns>
    public IActorRef Record(ClientRequest request, IActorRef replyTo)
    {
        var recorder = new Recorder(this, request, replyTo);
        _sample ??= recorder;
        return recorder;
    }

    /// <summary>A large value is under way, or a replica is out of memory, so other requests may suffer.</summary>
    public void NoteHeavyLoad() => Volatile.Write(ref _hasHeavyLoad, true);

    /// <summary>Whether there was any since the last call.</summary>
    public bool TakeHeavyLoad() => Interlocked.Exchange(ref _hasHeavyLoad, false);

    /// <summary>Counts a failure if the sampled request is overdue. For one thread, which calls it regularly.</summary>
    /// <param name="elapsed">Since the last call.</param>
    public void CheckSample(TimeSpan elapsed)
    {
        if (_sample is { } sample && sample.HasEndedAfter(elapsed))
            _sample = null;
    }

    /// <summary>Passes the reply on. It does not keep the request, which holds the value.</summary>
    private sealed class Recorder(ClientOutcomes outcomes, ClientRequest request, IActorRef replyTo) : ReplyRef
    {
        private readonly Key _key = request.Key;
        private readonly RequestClass _class = OutcomeRules.ClassOf(request);
        private TimeSpan _left = request.Timeout + Grace;
        private volatile bool _isAnswered;

        protected override IActorRef Owner => replyTo;

        public bool HasEndedAfter(TimeSpan elapsed)
        {
            if (_isAnswered)
                return true;
            _left -= elapsed;
            if (_left >= TimeSpan.Zero)
                return false;
            outcomes[_class].AddFailure(_key, Unanswered);
            return true;
        }

        protected override void OnMessage(object message, IActorRef? sender)
        {
            replyTo.Tell(message, sender);
            if (message is not ClientReply reply)
                return;
            _isAnswered = true;
            if (OutcomeRules.IsCleanRefusal(reply, _class))
                return;
            if (OutcomeRules.FailureIn(reply) is { } failure)
                outcomes[_class].AddFailure(_key, failure);
            else
                outcomes[_class].AddSuccess();
        }
    }
}
