using Akka.Kv.Client.Transport.Http;

namespace Akka.Kv.Client.Sharing;

/// <summary>
/// The permits for one kind of request, and the calls that wait for one. When a permit is free, all of them leave.
/// <c>docs/design/sharing.md</c> has the rules.
/// </summary>
/// <param name="fresh">The limits of a call of this kind that starts now.</param>
internal sealed class SharingQueue(Ring ring, Deadline fresh)
{
    /// <summary>With one, the node idles between two requests. With more, the batches get small.</summary>
    private const int PermitCount = 2;

    /// <summary>A node starts this many operations of a batch at once, however slow some of them are.</summary>
    private const int MaxCalls = 32;

    /// <summary>How long a request keeps its permit without an answer, and so the longest wait of a call.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(10);

    private readonly TimeSpan _wholeTime = TimeSpan.FromTicks(
        Math.Min(fresh.PerAttempt.Ticks, (fresh.At - ring.Clock.Now).Ticks));

    private readonly Lock _gate = new();

    /// <summary>Oldest first.</summary>
    private readonly List<Permit> _taken = [];

    private readonly List<WaitingCall> _waiting = [];

    /// <summary>Null while no call waits.</summary>
    private ITimer? _expiry;

    private (Node? Node, int Room) _invitation;

    public Ring Ring => ring;

    /// <summary>Only such attempts share a request, so that its one timeout is that of each.</summary>
    public bool HasWholeTime(AttemptLimit limit) => limit.Silence >= _wholeTime - MaxWait;

    /// <returns>The node at which a new call would find company; null if it should take its turn.</returns>
    public Node? Invite()
    {
        lock (_gate)
        {
            if (_invitation.Room == 0)
                return null;
            _invitation.Room--;
            return _invitation.Node;
        }
    }

    /// <returns>The permit for the call's own request; null if the call now waits.</returns>
    public IDisposable? TakePermitOrWait(WaitingCall call)
    {
        lock (_gate)
        {
            var now = ring.Clock.Now;
            var hasFreePermit = HasFreePermit(now);
            if (hasFreePermit && _waiting.Count == 0)
                return TakePermit(now);
            _waiting.Add(call);
            if (_invitation.Room == 0 && _waiting.Count % MaxCalls == 1)
                _invitation = (call.Destination.Node, MaxCalls - 1);
            if (hasFreePermit)
                SendWaiting(now);
            else
                _expiry ??= WakeAfter(_taken[^PermitCount].TakenAt + MaxWait - now);
            return null;
        }
    }

    private bool HasFreePermit(TimeSpan now)
    {
        while (_taken is [var oldest, ..] && now - oldest.TakenAt >= MaxWait)
            _taken.RemoveAt(0);
        return _taken.Count < PermitCount;
    }

    private Permit TakePermit(TimeSpan now)
    {
        _taken.Add(new(this, now));
        return _taken[^1];
    }

    private void Free(Permit permit)
    {
        lock (_gate)
        {
            var now = ring.Clock.Now;
            if (_taken.Remove(permit) && _waiting.Count > 0 && HasFreePermit(now))
                SendWaiting(now);
        }
    }

    private ITimer WakeAfter(TimeSpan wait) =>
        ring.Clock.Provider.CreateTimer(_ => Wake(), null, wait, Timeout.InfiniteTimeSpan);

    /// <summary>It does not look at the permits, since a timer may fire a little early.</summary>
    private void Wake()
    {
        lock (_gate)
            SendWaiting(ring.Clock.Now);
    }

    private void SendWaiting(TimeSpan now)
    {
        foreach (var calls in _waiting.Where(call => !call.HasEnded).GroupBy(call => call.Destination))
        {
            foreach (var company in WithDistinctKeys(calls).Chunk(MaxCalls))
            {
                if (company is [var lone])
                    lone.SendAlone();
                else
                    new SharedRequest(ring, company, TakePermit(now)).Start();
            }
        }

        _waiting.Clear();
        _invitation = default;
        _expiry?.Dispose();
        _expiry = null;
    }

    /// <summary>A batch may have a key only once. Earlier calls for it go ahead alone, and so leave in order.</summary>
    private static Dictionary<string, WaitingCall>.ValueCollection WithDistinctKeys(IEnumerable<WaitingCall> calls)
    {
        var last = new Dictionary<string, WaitingCall>(MaxCalls, StringComparer.Ordinal);
        foreach (var call in calls)
        {
            last.GetValueOrDefault(call.Operation.Key)?.SendAlone();
            last[call.Operation.Key] = call;
        }

        return last.Values;
    }

    /// <summary>Disposing of it frees it, unless it is free already.</summary>
    private sealed class Permit(SharingQueue queue, TimeSpan takenAt) : IDisposable
    {
        public TimeSpan TakenAt => takenAt;

        public void Dispose() => queue.Free(this);
    }
}
