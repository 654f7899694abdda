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
/// writes of those keys wait. However slow a coordinator is, it is left alone while its <see cref="Claim"/> lives:
/// until its deadline, or until its node is lost. The timer runs only while a promise is open.
/// </summary>
/// <param name="partitions">Finds the actor of a partition.</param>
internal sealed class PromiseCloser(BallotContext node, Func<int, IActorRef> partitions) : UntypedActor, IWithTimers
{
    public const string Name = "promise-closer";

    /// <summary>A node that comes back with many promises must leave room for its clients' requests.</summary>
    private const int AtOnce = 64;

    /// <summary>The pause between two tries doubles at most this often.</summary>
    private const int MaxDoublings = 4;

    /// <summary>Bounds the <see cref="Stagger"/>, since the replicas that go first may have no promise.</summary>
    private const int MaxRank = 2;

    /// <summary>The longest timeout of a try, in default deadlines.</summary>
    private const int MaxDeadlines = 8;

    private readonly RequestParent _ballots = new(Context);
    private readonly Dictionary<IActorRef, (Key Key, TimeSpan Since)> _running = [];
    private Dictionary<Key, Watched> _watched = [];
    private EventHandler? _wake;

    /// <summary>A try that times out leaves new promises, so the next one gets more time than the last took.</summary>
    private TimeSpan _timeout = node.Replication.Settings.Deadline;

    public ITimerScheduler Timers { get; set; } = null!;

    private static TimeSpan Now => Context.System.Scheduler.MonotonicClock;

    protected override void PreStart()
    {
        var self = Self;
        node.Promises.Opened += _wake = (_, _) => self.Tell(new Wake(), self);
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
            case ClientReply when _running.Remove(Sender, out var ended):
                var usual = node.Replication.Settings.Deadline;
                _timeout = usual * Math.Clamp(2 * (Now - ended.Since) / usual, 1, MaxDeadlines);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Poll()
    {
        _watched = node.Promises.All.ToDictionary(promise => promise.Key, Watch);
        foreach (var watched in _watched.Values.OrderBy(watched => watched.Due))
            Check(watched);
        if (_watched.Count > 0)
            Timers.StartSingleTimer(Name, new PollDue(), node.Settings.CloseAfter / 2);
    }

    private Watched Watch(OpenPromise promise) =>
        _watched.TryGetValue(promise.Key, out var known) && known.Promise.Since == promise.Since
            ? known with { Promise = promise }
            : new Watched(promise) { Due = Now + node.Settings.CloseAfter, ClaimedAt = Now };

    private void Check(Watched watched)
    {
        var (key, isDue) = (watched.Promise.Key, watched.Due <= Now);
        if (IsClaimed(watched))
            watched.ClaimedAt = Now;
        else if (isDue)
            Close(watched);
        // The ballots that wait for a claim have no timer of their own.
        if (isDue || node.Claims.Of(key) is not null)
            partitions(key.Partition).Tell(new ServeWaiting(key), Self);
    }

    private bool IsClaimed(Watched watched)
    {
        var key = watched.Promise.Key;
        if (node.Claims.Of(key) is { } claim && HasLostCoordinator(watched, claim.Ballot))
            node.Claims.Abandon(key, claim.Ballot);
        return node.Claims.Of(key)?.IsLiveAt(Now) == true;
    }

    private bool HasLostCoordinator(Watched watched, Version ballot)
    {
        var peers = node.Replication.Peers;
        if (peers.Others.FirstOrDefault(other => other.Member.Ordinal == ballot.Node) is not { } peer)
            return ballot.Node != peers.Self.Member.Ordinal;
        if (watched.Claimant.Ballot != ballot)
            watched.Claimant = (ballot, peer.Breaks);
        // A node that is marked down for being slow still answers probes.
        return peer.Breaks != watched.Claimant.Breaks
            || (node.WhyDown(peer.Member) is not null && peer.Silence >= node.Settings.CloseAfter);
    }

    private bool MayStepIn(Watched watched) =>
        Now >= watched.ClaimedAt + node.Settings.CloseAfter + Stagger(watched.Promise.Key)
        && !_running.Values.Any(running => running.Key.Equals(watched.Promise.Key));

    /// <summary>Replicas step in one after another, so that the first one's claim keeps the others out.</summary>
    private TimeSpan Stagger(Key key)
    {
        var rank = Acceptors.Of(node.Replication.Ring, key.Partition, node.Replication.Settings).Nodes
            .TakeWhile(member => member != node.Replication.Peers.Self.Member)
            .Count(member => node.WhyDown(member) is null);
        return node.Settings.CloseAfter * Math.Min(rank, MaxRank);
    }

    private void Close(Watched watched)
    {
        var key = watched.Promise.Key;
        if (!IsCountedOn(key.Partition))
        {
            node.Promises.Drop(watched.Promise);
            node.Claims.End(key, watched.Promise.Ballot);
        }
        else if (_running.Count < AtOnce && MayStepIn(watched))
        {
            if (watched.Tries == 0)
                node.Metrics.CountOverdue();
            watched.Due = Now + node.Settings.CloseAfter * (1 << Math.Min(watched.Tries++, MaxDoublings));
            var ballots = _ballots.Spawn(BallotPlan.ToClose(key, _timeout, Self, node).ToProps());
            _running.Add(ballots, (key, Now));
        }
    }

    private bool IsCountedOn(int partition)
    {
        var (ring, self) = (node.Replication.Ring, node.Replication.Peers.Self.Member);
        return ring.Allows(RingLevel.Conditions) && node.IsWhole(ring, partition)
            && Acceptors.Of(ring, partition, node.Replication.Settings).Nodes.Contains(self);
    }

    private sealed record Watched(OpenPromise Promise)
    {
        public TimeSpan Due { get; set; }

        public int Tries { get; set; }

        /// <summary>When the promise was first seen, or last seen with a live claim.</summary>
        public TimeSpan ClaimedAt { get; set; }

        /// <summary>The last claim, and the <see cref="Peers.Peer.Breaks"/> of its node when first seen.</summary>
        public (Version Ballot, int Breaks) Claimant { get; set; }
    }

    private sealed record Wake;

    private sealed record PollDue;
}
