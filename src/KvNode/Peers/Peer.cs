using System.Diagnostics.Metrics;
using KvMessages.Peer;
using KvMessages.Sampling;
using KvNode.Lifecycle;
using KvNode.Peers.Breaker;

namespace KvNode.Peers;

/// <summary>
/// One node of the ring, this one included, as the coordinators see it: its health, the requests open at it, and its
/// replicas. Safe to use from all threads: coordinators ask, the <c>PeerMonitor</c> tells what it learns.
/// </summary>
public sealed class Peer : IReplicaNode
{
    /// <summary>Why no other node is asked at first, see <see cref="Clock.HybridClock.IsApart"/>.</summary>
    internal const string NoPeerHeard = "no other node has answered since this one started";

    private readonly Lock _lock = new();
    private readonly TimeProvider _time;
    private readonly ReplicaHealth _health;
    private readonly ReadSpeed _speed;
    private readonly OpenRequests _open = new();
    private readonly Func<string, IActorRef> _resolve;
    private readonly KeyValuePair<string, object?> _tag;
    private IActorRef? _replicas;
    private long _heardAt;
    private int _breaks;
    private volatile NodeFaults _faults;
    private volatile NodeFaults _symptoms;
    private volatile ForwardOffer? _offer;

    /// <summary>A peer that only its health keeps from being asked.</summary>
    /// <param name="resolve">Finds <see cref="Replicas"/> by the address, when it is first needed.</param>
    public Peer(RingMember member, HealthSettings settings, TimeProvider time, Func<string, IActorRef> resolve)
        : this(member, settings, time, resolve, refusal: static () => null)
    {
    }

    internal Peer(
        RingMember member, HealthSettings settings, TimeProvider time, Func<string, IActorRef> resolve,
        Func<string?> refusal)
    {
        Member = member;
        _tag = new KeyValuePair<string, object?>("peer", member.Address);
        _time = time;
        _health = new ReplicaHealth(settings);
        _speed = new ReadSpeed(_health.Reads, settings, time);
        _resolve = resolve;
        Refusal = refusal;
        _heardAt = time.GetTimestamp();
    }

    /// <summary>Raised, on any thread, after whatever may end <see cref="IsIdle"/>, and after a restart.</summary>
    internal event Action? Changed;

    public RingMember Member { get; }

    string IReplicaNode.Address => Member.Address;

    /// <summary>Records the seconds from each request to its answer; null = not measured.</summary>
    internal Histogram<double>? Answers { get; init; }

    internal IShortages? Shortages
    {
        init => _health.Shortages = value;
    }

    /// <summary>Why the peer must not be asked, whatever its health; null = it may be.</summary>
    internal Func<string?> Refusal { get; }

    /// <summary>What the peer has last said of itself.</summary>
    internal NodeFaults Faults
    {
        get => _faults;
        set => _faults = value;
    }

    /// <summary>What this node has recently observed of the peer.</summary>
    internal NodeFaults Symptoms
    {
        get => _symptoms;
        set => _symptoms = value;
    }

    internal PeerCounters Counters { get; } = new();

    /// <summary>Null unless the peer's present run has last said that it takes forwarded transactions.</summary>
    internal ForwardOffer? Offer
    {
        get => _offer;
        set => _offer = value;
    }

    /// <inheritdoc cref="ReadSpeed.Median"/>
    public TimeSpan ReadMedian => _speed.Median;

    /// <inheritdoc cref="ReadSpeed.Percentile95"/>
    public TimeSpan ReadPercentile95 => _speed.Percentile95;

    /// <inheritdoc cref="ReadSpeed.Expected"/>
    public TimeSpan ExpectedRead => _speed.Expected;

    /// <summary>Open only if the peer is down. One that misses deadlines is half-open.</summary>
    public HealthState State => Condition.State;

    /// <summary>The writes in flight, the size of their values, and whether the peer is fit for another.</summary>
    internal (int Count, long Bytes, bool TakesMore) Writes
    {
        get
        {
            lock (_lock)
                return (_health.WritesInFlight, _health.BytesInFlight, _health.TakesWrites);
        }
    }

    /// <inheritdoc cref="ReplicaHealth.AwaitsProbe"/>
    internal bool AwaitsProbe
    {
        get
        {
            lock (_lock)
                return _health.AwaitsProbe;
        }
    }

    /// <summary>The breaker is closed, and no read latencies are left to fade.</summary>
    internal bool IsIdle
    {
        get
        {
            lock (_lock)
                return _health.State == HealthState.Closed && !_health.Reads.IsKnown;
        }
    }

    /// <summary>A consistent snapshot: the breaker's state, why it is not closed, and the open requests.</summary>
    internal (HealthState State, string? Reason, int InFlight) Condition
    {
        get
        {
            lock (_lock)
                return (_health.IsSlow ? HealthState.HalfOpen : _health.State, _health.Reason, _health.InFlight);
        }
    }

    /// <summary>Grows when the peer is lost or has started: what it was asked before gets no answer.</summary>
    internal int Breaks => Volatile.Read(ref _breaks);

    /// <summary>How long nothing was heard from the peer.</summary>
    public TimeSpan Silence => _time.GetElapsedTime(Volatile.Read(ref _heardAt));

    /// <summary>Takes requests for the peer: its link, or this node's <see cref="RingFence"/>.</summary>
    public IActorRef Replicas => _replicas ??= _resolve(Member.Address);

    /// <summary>
    /// Opens a request, or says why it must not be asked. When the peer is lost, the asker is told
    /// <see cref="PeerLost"/>.
    /// </summary>
    /// <param name="isNeeded">A write goes even to a slow peer.</param>
    internal bool TryBegin(PendingRequest request, out string? refusal, bool isNeeded = false)
    {
        lock (_lock)
        {
            if ((refusal = Refusal()) is not null)
                return false;
            var mayAsk = request.IsPoll
                ? _health.TryPoll(out refusal)
                : _health.TryBegin(request.Kind, request.Bytes, isNeeded, out refusal);
            if (!mayAsk)
                return false;
            request.StartedAt = _time.GetTimestamp();
            _open.ListOf(request).Add(request);
            if (request.IsOfRead)
                _speed.Wait(_open.Reads.Oldest);
            return true;
        }
    }

    /// <summary>The request was answered.</summary>
    /// <param name="wasRead">Whether its latency says something about reads.</param>
    internal void Answered(PendingRequest request, bool wasRead, bool isCommit = false)
    {
        var now = _time.GetTimestamp();
        Volatile.Write(ref _heardAt, now);
        bool isFirstRead;
        lock (_lock)
        {
            if (!Remove(request, answeredAt: now, isCommit) || request.IsPoll)
                return;
            _health.Answered(request.Kind);
            isFirstRead = wasRead && !_health.Reads.IsKnown;
            if (wasRead)
                _speed.Add(_time.GetElapsedTime(request.StartedAt, now));
        }

        if (isFirstRead)
            Changed?.Invoke();
        Answers?.Record(_time.GetElapsedTime(request.StartedAt, now).TotalSeconds, _tag);
    }

    /// <summary>See <see cref="OpenRequests.WaitAt"/>. The wait for a peer that is down has no end.</summary>
    internal long WaitAt(long now, bool isWrite) => _health.IsDown ? long.MaxValue : _open.WaitAt(now, isWrite);

    /// <summary>Starts measuring <see cref="Silence"/> from now.</summary>
    internal void Listen() => Volatile.Write(ref _heardAt, _time.GetTimestamp());

    /// <summary>Nobody waits for the answer any more.</summary>
    internal void GivenUp(PendingRequest request)
    {
        lock (_lock)
            Remove(request);
    }

    /// <summary>
    /// The request's deadline has passed. Only that counts against the peer: one that is slow but in time must not be
    /// refused the requests that it would answer.
    /// </summary>
    /// <param name="slowAfter">A request that had less time than this says nothing about the peer.</param>
    internal void TimedOut(PendingRequest request, TimeSpan slowAfter)
    {
        lock (_lock)
        {
            if (Remove(request) && !request.IsPoll && _time.GetElapsedTime(request.StartedAt) >= slowAfter)
                _health.TimedOut("too slow: requests have missed their deadlines");
        }

        Changed?.Invoke();
    }

    /// <inheritdoc cref="ReadSpeed.Fade"/>
    internal void FadeReads()
    {
        lock (_lock)
            _speed.Fade();
    }

    /// <summary>Marks the peer as down and tells every waiting asker. False when it was down already.</summary>
    internal bool Lost(string reason)
    {
        var askers = new List<IActorRef>();
        bool news;
        lock (_lock)
        {
            news = !_health.IsDown;
            _health.Lost(reason);
            _breaks++;
            while (_open.Any is { } request)
            {
                Remove(request);
                askers.Add(request.Asker);
            }
        }

        var lost = new PeerLost(reason);
        foreach (var asker in askers)
            asker.Tell(lost, ActorRefs.NoSender);
        Changed?.Invoke();
        return news;
    }

    /// <summary>Records an answered probe. True when that closes an open breaker.</summary>
    internal bool RecordProbe()
    {
        Volatile.Write(ref _heardAt, _time.GetTimestamp());
        lock (_lock)
        {
            var before = _health.State;
            _health.Probed();
            return before == HealthState.Open && _health.State == HealthState.Closed;
        }
    }

    /// <summary>Resets the health and latency of a peer that has just started.</summary>
    internal void Restored()
    {
        _offer = null;
        Counters.AddRun();
        Volatile.Write(ref _heardAt, _time.GetTimestamp());
        lock (_lock)
        {
            _health.Restored();
            _breaks++;
            _speed.Forget();
        }

        Changed?.Invoke();
    }

    private bool Remove(PendingRequest request, long? answeredAt = null, bool isCommit = false)
    {
        var list = _open.ListOf(request);
        list.NoteEnd(request, answeredAt ?? _time.GetTimestamp(), isAnswered: answeredAt is not null, isCommit);
        if (!list.Remove(request))
            return false;
        if (!request.IsPoll)
            _health.End(request.Kind, request.Bytes);
        if (request.IsOfRead)
            _speed.Wait(_open.Reads.Oldest);
        return true;
    }
}
