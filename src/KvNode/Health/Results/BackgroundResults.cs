using KvMessages.Peer;
using KvNode.Peers;
using KvNode.Peers.Health;

namespace KvNode.Health;

/// <summary>
/// Finds the hints, repairs, listings and watches that keep failing at a node without a known cause. That is no fault
/// of that node: it may be right to refuse, as when a hint comes from a wrong clock. Only the
/// <see cref="HealthMonitor"/> uses this class.
/// </summary>
internal sealed class BackgroundResults(PeerTable peers)
{
    private Dictionary<BackgroundCounter, FailureHistory> _histories = [];

    /// <param name="now">On a steady clock.</param>
    public List<BackgroundFailure> OnTick(TimeSpan now)
    {
        var found = new List<BackgroundFailure>();
        var former = _histories;
        _histories = [];
        foreach (var peer in peers.Others.Append(peers.Self))
        {
            var isExplained = peer.State == HealthState.Open || peer.Faults != NodeFaults.None;
            foreach (var counter in peer.Counters.Background)
            {
                var second = counter.Take();
                var history = former.GetValueOrDefault(counter);
                if (isExplained || (history is null && second.Failed == 0))
                    continue;
                history ??= new FailureHistory($"requests for {counter.Name}");
                history.Add(now, second, blamesRing: true);
                if (now - history.FailedAt <= OutcomeWindow.Length)
                    _histories[counter] = history;
                if (history.Symptom is { } symptom)
                    found.Add(new BackgroundFailure(peer.Member.Address, counter.Name, symptom.Detail));
            }
        }

        return found;
    }
}

internal sealed record BackgroundFailure(string Node, string Work, string Detail);
