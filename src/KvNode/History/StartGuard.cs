using System.Diagnostics;
using KvNode.Membership;
using KvNode.Storage;

namespace KvNode.History;

/// <summary>
/// Carries out the verdicts of the <see cref="StartChecks"/>. Every step of a start asks through this class, so none
/// can overlook a refusal.
/// </summary>
internal static class StartGuard
{
    /// <summary>Checks facts whose verdict can only be to serve or to refuse, never to refill.</summary>
    /// <exception cref="IOException">The node is refused.</exception>
    public static void Require(StartFacts facts)
    {
        if (FindLoss(facts) is { } loss)
            throw new UnreachableException($"a check of {facts.GetType().Name} cannot refill the node: {loss.Reason}");
    }

    /// <returns>Null if the node may serve.</returns>
    /// <exception cref="IOException">The node is refused.</exception>
    public static Verdict.Refill? FindLoss(StartFacts facts) => StartChecks.Judge(facts) switch
    {
        Verdict.Refuse refusal when IsAskedByStorage(facts) => throw new EntryTableException(refusal.Message),
        Verdict.Refuse refusal => throw new IOException(refusal.Message),
        Verdict.Refill loss => loss,
        _ => null,
    };

    /// <summary>
    /// Gives the node a new incarnation, which takes it out of quorums until it is refilled. Completes when the ring is
    /// saved. The evidence of the loss must stay on disk until then, so that a start after a crash finds it again.
    /// </summary>
    /// <exception cref="IOException">The ring cannot be saved.</exception>
    /// <exception cref="InvalidOperationException">The node has left the ring, or was declared dead.</exception>
    public static Task DeclareLossAsync(IActorRef gossiper) =>
        gossiper.Ask<RingChanged>(new Renew(), Timeout.InfiniteTimeSpan);

    /// <summary>
    /// These facts are checked while a table is opened or a journal is replayed, where the callers expect an
    /// <see cref="EntryTableException"/>.
    /// </summary>
    private static bool IsAskedByStorage(StartFacts facts) =>
        facts is ProviderFacts or JournalFileFacts or JournalNameFacts or RecoveryFacts;
}
