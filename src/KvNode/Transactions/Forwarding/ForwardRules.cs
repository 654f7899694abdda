using KvNode.Peers;

namespace KvNode.Transactions.Forwarding;

/// <summary>What the origin of a forward decides: whom it asks, and what follows from the answer.</summary>
internal static class ForwardRules
{
    /// <summary>
    /// The most bytes of a forward or its answer. Links hold back no such message, since a refusal on the way would
    /// leave the outcome unknown. So they must be small.
    /// </summary>
    public const int MaxSize = 64 * 1024;

    /// <summary>A ring with fewer copies still needs a choice of targets.</summary>
    public const int MinCandidates = 3;

    /// <summary>Equal machines differ by this much, so it is no reason to change the target.</summary>
    private static readonly TimeSpan Jitter = TimeSpan.FromMilliseconds(5);

    /// <summary>
    /// The first candidate that is not much slower than the quickest. It goes only by what the candidates announce, so
    /// all nodes choose alike, even a slow one, whose own transactions would otherwise hold the keys for long.
    /// </summary>
    /// <param name="candidates">The first nodes of the transaction's <see cref="Rivalries">home</see>.</param>
    /// <param name="offerOf">Null unless the node takes forwards, and is above suspicion.</param>
    /// <returns>Null if this node runs the transaction.</returns>
    public static RingMember? TargetOf(
        PreferenceList candidates, RingMember self, Func<RingMember, ForwardOffer?> offerOf)
    {
        TimeSpan? quickest = null;
        foreach (var node in candidates.AsSpan())
        {
            if (offerOf(node)?.Latency is { } latency && (quickest is null || latency < quickest))
                quickest = latency;
        }

        foreach (var node in candidates.AsSpan())
        {
            if (offerOf(node) is { } offer && !IsSlow(offer))
                return node == self ? null : node;
        }

        return null;

        bool IsSlow(ForwardOffer offer) => offer.Latency > (2 * quickest) + Jitter;
    }

    /// <summary>The target gets a little less, so that even its last word arrives in time.</summary>
    public static TimeSpan TimeoutAtTarget(TimeSpan timeout) => timeout * 0.95;

    /// <summary>Whether the origin now runs the transaction itself.</summary>
    /// <param name="answer">Null if it is lost.</param>
    /// <param name="left">What is left of the request's timeout.</param>
    public static bool RunsAtOrigin(TransactionRequest request, ForwardAnswered? answer, TimeSpan left) =>
        left > TimeSpan.Zero && answer switch
        {
            null => !request.Writes,
            { Reply: null } => true,
            // An early failure may be the target's own, as when it is cut off. A late one comes from a crowd, which
            // another rival would only slow down.
            { Reply: NotEnoughReplicas { OutcomeUnknown: false } } => left > request.Timeout * 0.6,
            _ => false,
        };
}
