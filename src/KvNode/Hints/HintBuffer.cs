using Akka.Actor;
using KvMessages;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Hints;

/// <summary>
/// Hints on their way from the coordinators to the disk. Coordinators never wait: a full buffer drops new hints and
/// counts them. Safe to use from all threads.
/// </summary>
/// <param name="capacity">In bytes of memory. A single hint may be larger.</param>
public sealed class HintBuffer(long capacity, HintCounters counters, TimeProvider time) : IHintSink
{
    /// <summary>Bytes that a hint's objects take in addition to its record size.</summary>
    private const int Overhead = 250;

    private readonly Lock _lock = new();
    private List<(string Peer, Hint Hint)> _hints = [];
    private long _bytes;
    private IActorRef _store = ActorRefs.Nobody;

    public HintCounters Counters => counters;

    /// <summary>Gives the <see cref="Hint.From"/> for a write's <c>from</c>.</summary>
    internal Func<int, int> StoredFrom { get; init; } = static from => from;

    public void Add(RingMember replica, Entry entry, int from)
    {
        var size = HintCodec.SizeOf(entry) + Overhead;
        var hint = new Hint(entry, time.GetUtcNow().ToUnixTimeMilliseconds(), StoredFrom(from));
        bool isFirst;
        lock (_lock)
        {
            if (_bytes + size > capacity && _hints.Count > 0)
            {
                counters.Add(HintOutcome.DiskSlow);
                return;
            }

            isFirst = _hints.Count == 0;
            _hints.Add((replica.Address, hint));
            _bytes += size;
        }

        if (isFirst)
            _store.Tell(HintsWaiting.Instance, ActorRefs.NoSender);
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
