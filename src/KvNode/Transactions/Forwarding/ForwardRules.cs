namespace KvNode.Transactions.Forwarding;

/// <summary>What the origin of a forward decides: whom it asks, and what follows from the answer.</summary>
internal static class ForwardRules
{
    /// <summary>
    /// The most bytes of a forward or its answer. Links hold back no such message, since a refusal on the way would
    /// leave the outcome unknown. So they must be small.
    /// </summary>
    public const int MaxSize = 64 * 1024;

    /// <param name="owners">Of the transaction's <see cref="Rivalries">home</see>.</param>
    /// <param name="isFit">Whether another node takes forwards, and is above suspicion.</param>
    /// <returns>Null if this node runs the transaction.</returns>
    public static RingMember? TargetOf(PreferenceList owners, RingMember self, Func<RingMember, bool> isFit)
    {
        foreach (var owner in owners.AsSpan())
        {
            if (owner == self)
                return null;
            if (isFit(owner))
                return owner;
        }

        return null;
    }

    /// <summary>The target gets a little less, so that even its last word arrives in time.</summary>
    public static TimeSpan TimeoutAtTarget(TimeSpan timeout) => timeout * 0.95;

    /// <summary>Whether the origin now runs the transaction itself.</summary>
    /// <param name="answer">Null if it is lost.</param>
    /// <param name="left">Of the request's timeout.</param>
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
