using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvNode.Replica;
using KvNode.Replica.Partitions;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Ballots;

/// <summary>
/// Closes this node's promises that their coordinators have left open, by ballots that only lift. Until then older
/// writes of those keys wait. Its timer runs only while a promise is open.
/// </summary>
/// <param name="partitions">Finds the actor of a partition.</param>
/// <param name="isWhole">False while this node has lost a partition's data, and with it the promises.</param>
internal sealed class PromiseCloser(Balloting node, Func<int, IActorRef> partitions, Func<HashRing, int, bool> isWhole)
    : UntypedActor, IWithTimers
{
    public const string Name = "promise-closer";

    /// <summary>A node that comes back with many promises must leave room for its clients' requests.</summary>
    private const int AtOnce = 64;

    /// <summary>The pause between two tries doubles at most this often.</summary>
    private const int MaxDoublings = 4;

    private readonly RequestParent _ballots = new(Context);
    private readonly Dictionary<IActorRef, Key> _running = [];
    private Dictionary<Key, Watched> _watched = [];
    private EventHandler? _wake;

    public ITimerScheduler Timers { get; set; } = null!;

    private static TimeSpan Now => Context.System.Scheduler.MonotonicClock;

    protected override void PreStart()
    {
        var self = Self;
        node.Promises.Opened += _wake = (_, _) => self.Tell(Wake.Instance, self);
        Poll();
    }

    protected override void PostStop()
    {
        node.Promises.Opened -= _wake;
        _ballots.Stop();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Wake when Timers.IsTimerActive(Name):
                break;
            case Wake or PollDue:
                Poll();
                break;
            case ClientReply when _running.Remove(Sender):
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Poll()
    {
        _watched = node.Promises.All.ToDictionary(promise => promise.Key, Watch);
        foreach (var watched in _watched.Values.Where(watched => watched.Due <= Now).OrderBy(watched => watched.Due))
            Close(watched);
        if (_watched.Count > 0)
            Timers.StartSingleTimer(Name, PollDue.Instance, node.Settings.CloseAfter / 2);
    }

    private Watched Watch(OpenPromise promise) =>
        _watched.TryGetValue(promise.Key, out var known) && known.Promise.Since == promise.Since
            ? known with { Promise = promise }
            : new Watched(promise) { Due = Now + node.Settings.CloseAfter };

    private void Close(Watched watched)
    {
        var key = watched.Promise.Key;
        if (!IsCountedOn(key.Partition))
        {
            node.Promises.Drop(watched.Promise);
        }
        else if (_running.Count < AtOnce && !_running.ContainsValue(key))
        {
            if (watched.Tries == 0)
                node.Metrics.CountOverdue();
            watched.Due = Now + node.Settings.CloseAfter * (1 << Math.Min(watched.Tries++, MaxDoublings));
            // The clock may have to save its ceiling before it gives a ballot.
            _running.Add(_ballots.Spawn(BallotPlan.ToClose(key, Self, node).ToProps(), mayBlock: true), key);
        }

        partitions(key.Partition).Tell(new ServeWaiting(key), Self);
    }

    private bool IsCountedOn(int partition)
    {
        var (ring, self) = (node.Shared.Ring, node.Shared.Peers.Self.Member);
        return ring.Allows(RingLevel.Conditions) && isWhole(ring, partition)
            && Acceptors.Of(ring, partition, node.Shared.Settings).Nodes.Contains(self);
    }

    private sealed record Watched(OpenPromise Promise)
    {
        public TimeSpan Due { get; set; }

        public int Tries { get; set; }
    }

    private sealed record Wake : INoSerializationVerificationNeeded
    {
        public static Wake Instance { get; } = new();
    }

    private sealed record PollDue : INoSerializationVerificationNeeded
    {
        public static PollDue Instance { get; } = new();
    }
}
