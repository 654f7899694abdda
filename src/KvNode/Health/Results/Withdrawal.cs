using KvMessages.Peer;
using KvNode.Peers.Breaker;

namespace KvNode.Health;

/// <summary>
/// Decides when a node whose requests mostly fail fails its readiness check, and when it is ready again.
/// </summary>
/// <remarks>
/// Only requests can show that the cause is gone, and a withdrawn node gets none. So it returns on trial: it keeps its
/// fault, and withdraws again at the first failures. Times are on a monotonic clock.
/// </remarks>
internal sealed class Withdrawal
{
    /// <summary>With the trial, this leaves time to be healthy within a minute of the last failure's cause.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(25);

    /// <summary>Long enough for a load balancer to send requests again.</summary>
    private static readonly TimeSpan Trial = TimeSpan.FromSeconds(20);

    /// <summary>In this time, peers that began to fail together with this node have announced that.</summary>
    private static readonly TimeSpan Announcement = TimeSpan.FromSeconds(3);

    /// <summary>An older word of a peer says nothing about the present.</summary>
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(15);

    private readonly FailureHistory _requests = new("requests", needsMost: true);
    private TimeSpan _failedAt;

    /// <summary>Null unless the node wants to withdraw, or is on trial.</summary>
    public Symptom? Symptom { get; private set; }

    /// <inheritdoc cref="OutcomeWindow.Add" path="/param"/>
    public void Add(TimeSpan now, OutcomeCounts second, bool blamesRing)
    {
        _requests.Add(now, second, blamesRing);
        if (_requests.FailedAt == now && (Symptom ?? _requests.Symptom) is not null)
        {
            _failedAt = now;
            Symptom = new Symptom(Symptom?.Since ?? now, "most requests failed", _requests.CommonestFailure);
        }
        else if (now - _failedAt >= Pause + Trial)
        {
            Symptom = null;
        }
    }

    /// <summary>
    /// A node withdraws only while most members have no fault. It has announced its own by then, so the nodes that
    /// withdraw are a minority.
    /// </summary>
    /// <param name="others">What each other member has announced last, and how long it has been silent.</param>
    public bool IsWithdrawn(TimeSpan now, IReadOnlyCollection<(NodeFaults Faults, TimeSpan Silence)> others)
    {
        if (Symptom is not { Since: var since } || now - _failedAt >= Pause)
            return false;
        var sound = others.Count(peer =>
            peer.Faults == NodeFaults.None && peer.Silence < MaxSilence && now - peer.Silence >= since + Announcement);
        return sound >= Quorum.Majority(others.Count + 1).Ack;
    }
}
