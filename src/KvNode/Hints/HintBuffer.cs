using KvNode.Requests;

namespace KvNode.Hints;

/// <summary>
/// Hints on their way from the coordinators to the disk. Coordinators never wait: a full buffer drops new hints and
/// counts them. Safe to use from all threads.
/// </summary>
public sealed class HintBuffer : IHintSink
{
    /// <summary>Bytes that a hint's objects take in addition to its record size.</summary>
    private const int Overhead = 250;

    private readonly Lock _lock = new();
    private readonly long _capacity;
    private readonly TimeProvider _time;
    private readonly Func<int, int> _storedFrom;
    private List<(string Peer, Hint Hint)> _hints = [];
    private long _bytes;
    private IActorRef _store = ActorRefs.Nobody;

    /// <summary>A buffer whose hints keep their write's <c>from</c>, whatever the ring's number of copies.</summary>
    /// <param name="capacity">In bytes of memory. A single hint may be larger.</param>
    public HintBuffer(long capacity, HintCounters counters, TimeProvider time)
        : this(capacity, counters, time, static from => from)
    {
    }

    /// <param name="storedFrom">Gives the <see cref="Hint.From"/> for a write's <c>from</c>.</param>
    internal HintBuffer(long capacity, HintCounters counters, TimeProvider time, Func<int, int> storedFrom)
    {
        _capacity = capacity;
        Counters = counters;
        _time = time;
        _storedFrom = storedFrom;
    }

    public HintCounters Counters { get; }

    public void Add(RingMember replica, Entry entry, int from)
    {
        var size = HintCodec.SizeOf(entry) + Overhead;
        var hint = new Hint(entry, _time.GetUtcNow().ToUnixTimeMilliseconds(), _storedFrom(from));
        bool isFirst;
        lock (_lock)
        {
            if (_bytes + size > _capacity && _hints.Count > 0)
            {
                Counters.Add(HintOutcome.DiskSlow);
                return;
            }

            isFirst = _hints.Count == 0;
            _hints.Add((replica.Address, hint));
            _bytes += size;
        }

        if (isFirst)
            _store.Tell(new HintsWaiting(), ActorRefs.NoSender);
    }

    /// <summary>Sets the actor to notify when a hint arrives in the empty buffer.</summary>
    internal void Attach(IActorRef store) => _store = store;

    internal IReadOnlyList<(string Peer, Hint Hint)> Take()
    {
        lock (_lock)
        {
            if (_hints.Count == 0)
                return [];
            var taken = _hints;
            _hints = [];
            _bytes = 0;
            return taken;
        }
    }
}
