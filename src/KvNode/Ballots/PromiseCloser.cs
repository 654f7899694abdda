using KvNode.Replica;
using KvNode.Replica.Partitions;
using KvNode.Requests;
using KvNode.Runtime;

namespace KvNode.Ballots;

/// <summary>
/// Closes the promises that coordinators have left open on this node, since older writes of those keys wait until then.
/// It does so with ballots that only lift. A slow coordinator is left alone while its <see cref="Claim"/> lives, which
/// is until its deadline passes or its node is lost. The timer runs only while a promise is open.
/// </summary>
internal sealed class PromiseCloser(BallotContext ballots, IActorRef replicas) : UntypedActor, IWithTimers
{
    public const string Name = "promise-closer";

    /// <summary>A node that comes back with many promises must leave room for its clients' requests.</summary>
    private const int MaxRunning = 64;

    /// <summary>The pause between two tries doubles at most this many times.</summary>
    private const int MaxDoublings = 4;

    /// <summary>A replica lets at most this many others go first, since those may have no promise to close.</summary>
    private const int MaxRank = 2;

    /// <summary>The longest timeout of a try, as a multiple of a request's default timeout.</summary>
    private const int MaxDeadlines = 8;

    private readonly RequestParent _coordinators = new(Context);
    private readonly Dictionary<IActorRef, (Key Key, TimeSpan Since)> _running = [];
    private Dictionary<Key, Watched> _watched = [];
    private EventHandler? _wake;

    /// <summary>
    /// The timeout of the next try: twice as long as the last one took, within limits. A try that times out only leaves
    /// new promises.
    /// </summary>
    private TimeSpan _timeout = ballots.Replication.Settings.Deadline;

    public ITimerScheduler Timers { get; set; } = null!;

    private static TimeSpan Now => Context.System.Scheduler.MonotonicClock;

    protected override void PreStart()
    {
        var self = Self;
        ballots.Promises.Opened += _wake = (_, _) => self.Tell(new Wake(), self);
        Poll();
    }

    protected override void PostStop()
    {
        ballots.Promises.Opened -= _wake;
        _coordinators.Stop();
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
                var usual = ballots.Replication.Settings.Deadline;
                _timeout = usual * Math.Clamp(2 * (Now - ended.Since) / usual, 1, MaxDeadlines);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Poll()
    {
        _watched = ballots.Promises.All.ToDictionary(promise => promise.Key, Watch);
        foreach (var watched in _watched.Values.OrderBy(watched => watched.Due))
            Check(watched);
        if (_watched.Count > 0)
            Timers.StartSingleTimer(Name, new PollDue(), ballots.Settings.CloseAfter / 2);
    }

    private Watched Watch(OpenPromise promise) =>
        _watched.TryGetValue(promise.Key, out var known) && known.Promise.Since == promise.Since
            ? known with { Promise = promise }
            : new Watched(promise) { Due = Now + ballots.Settings.CloseAfter, ClaimedAt = Now };

    private void Check(Watched watched)
    {
        var key = watched.Promise.Key;
        var isDue = watched.Due <= Now;
        if (IsClaimed(watched))
            watched.ClaimedAt = Now;
        else if (isDue)
            Close(watched);
        // Prepares that wait at the partition for a claim have no timer of their own, so this poll wakes them.
        if (isDue || ballots.Claims.Of(key) is not null)
            replicas.Tell(new ServeWaiting(key), Self);
    }

    private bool IsClaimed(Watched watched)
    {
        var key = watched.Promise.Key;
        if (ballots.Claims.Of(key) is { } claim && HasLostCoordinator(watched, claim.Ballot))
            ballots.Claims.Abandon(key, claim.Ballot);
        return ballots.Claims.Of(key)?.IsLiveAt(Now) == true;
    }

    private bool HasLostCoordinator(Watched watched, Version ballot)
    {
        var peers = ballots.Replication.Peers;
        if (peers.Others.FirstOrDefault(other => other.Member.Ordinal == ballot.Node) is not { } peer)
            return ballot.Node != peers.Self.Member.Ordinal;
        if (watched.Claimant.Ballot != ballot)
            watched.Claimant = (ballot, peer.Breaks);
        // Being down is not enough: a node that is only slow still answers probes, and may finish its ballot.
        return peer.Breaks != watched.Claimant.Breaks
            || (ballots.WhyDown(peer.Member) is not null && peer.Silence >= ballots.Settings.CloseAfter);
    }

    private bool MayStepIn(Watched watched) =>
        Now >= watched.ClaimedAt + ballots.Settings.CloseAfter + Stagger(watched.Promise.Key)
        && !_running.Values.Any(running => running.Key.Equals(watched.Promise.Key));

    /// <summary>Replicas step in one after another, so that the first one's claim keeps the others out.</summary>
    private TimeSpan Stagger(Key key)
    {
        var rank = Acceptors.Of(ballots.Replication.Ring, key.Partition, ballots.Replication.Settings).Nodes
            .TakeWhile(member => member != ballots.Replication.Peers.Self.Member)
            .Count(member => ballots.WhyDown(member) is null);
        return ballots.Settings.CloseAfter * Math.Min(rank, MaxRank);
    }

    private void Close(Watched watched)
    {
        var key = watched.Promise.Key;
        if (!IsAcceptorOf(key.Partition))
        {
            ballots.Promises.Drop(watched.Promise);
            ballots.Claims.End(key, watched.Promise.Ballot);
        }
        else if (_running.Count < MaxRunning && MayStepIn(watched))
        {
            if (watched.Tries == 0)
                ballots.Metrics.CountOverdue();
            watched.Due = Now + ballots.Settings.CloseAfter * (1 << Math.Min(watched.Tries++, MaxDoublings));
            var closing = RunningBallots.ToClose(key, _timeout, Self, ballots);
            var coordinator = _coordinators.Spawn(SingleCoordinator.Props(closing));
            _running.Add(coordinator, (key, Now));
        }
    }

    private bool IsAcceptorOf(int partition)
    {
        var ring = ballots.Replication.Ring;
        var self = ballots.Replication.Peers.Self.Member;
        return ring.AllowsConditions && ballots.IsWhole(ring, partition)
            && Acceptors.Of(ring, partition, ballots.Replication.Settings).Nodes.Contains(self);
    }

    private sealed record Watched(OpenPromise Promise)
    {
        public TimeSpan Due { get; set; }

        public int Tries { get; set; }

        /// <summary>When the promise was first seen, or last seen with a live claim.</summary>
        public TimeSpan ClaimedAt { get; set; }

        /// <summary>
        /// The ballot of the last claim, and its node's <see cref="Peers.Peer.Breaks"/> when that claim was first seen.
        /// If the number has grown since, the node was lost or has restarted.
        /// </summary>
        public (Version Ballot, int Breaks) Claimant { get; set; }
    }

    private sealed record Wake;

    private sealed record PollDue;
}
